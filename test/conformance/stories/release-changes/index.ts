import { type Line, openLine } from "../chain/line-network.ts";
import { defineStory } from "../play-story.ts";
import { brokenAmpSet, opening, policies, routes } from "./channels.ts";
import { decoding, texts } from "./texts.ts";
import { accounts, addresses, fees, leases, signing, transactions } from "./wallet.ts";
import { walletErrors } from "./wallet-errors.ts";

export const walletErrorsStory = defineStory({ flags: [], chapters: { wallet: walletErrors } });

/** The calls that lnd's recent releases have added, or answer in a new way. */
export const releaseChangesStory = defineStory<Line>({
  flags: [],
  chapters: {
    texts,
    decoding,
    addresses,
    fees,
    transactions,
    leases,
    accounts,
    signing,
    network: openLine,
    routes,
    broken_amp_set: brokenAmpSet,
    policies,
    opening,
  },
});
