import { defineStory } from "../play-story.ts";
import { forwarding, intercepting, policies } from "./forwarding.ts";
import { amp, blinded, holding, requests } from "./receiving.ts";
import { balances, parts, setup } from "./sending.ts";
import type { Shared } from "./shared.ts";

/** A public channel from alice to bob, and two from bob to carol. */
export const paymentsStory = defineStory<Shared>({
  flags: ["--accept-keysend", "--accept-amp"],
  chapters: {
    setup,
    requests,
    parts,
    holding,
    amp,
    blinded,
    intercepting,
    forwarding,
    policies,
    balances,
  },
});
