import { defineStory } from "../play-story.ts";
import { closing, opening, operating, secondChannel } from "./channels.ts";
import { deposits, withdrawals } from "./exchange.ts";
import { coinControl, shortChannel } from "./maintenance.ts";
import { shop, tips } from "./payments.ts";
import type { Shared } from "./shared.ts";

/** The everyday calls of an exchange, a shop, a wallet and a node manager. */
export const appsStory = defineStory<Shared>({
  flags: [
    "--accept-keysend",
    "--maxpendingchannels=5",
    "--allow-circular-route",
    "--bitcoin.basefee=500",
    "--bitcoin.feerate=250",
    "--bitcoin.defaultchanconfs=3",
    "--bitcoin.defaultremotedelay=10",
    "--minchansize=50000",
    "--color=#ff9900",
  ],
  chapters: {
    deposits,
    withdrawals,
    opening,
    shop,
    second_channel: secondChannel,
    tips,
    operating,
    closing,
    coin_control: coinControl,
    short_channel: shortChannel,
  },
});
