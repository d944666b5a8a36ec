import { defineStory } from "../play-story.ts";
import { closing, network, policies } from "./channels.ts";
import { macaroons, signing, wrongInput } from "./credentials.ts";
import { invoices } from "./invoices.ts";
import { paying } from "./payments.ts";
import { history, holding } from "./pending-payments.ts";
import type { Shared } from "./shared.ts";
import { onChain } from "./wallet.ts";

/**
 * Calls from public bug reports of apps, on a triangle of channels. alice is a custodial wallet,
 * bob a router and carol a shop.
 */
export const bugReportsStory = defineStory<Shared>({
  flags: ["--accept-keysend", "--accept-amp"],
  chapters: {
    network,
    invoices,
    paying,
    holding,
    history,
    policies,
    on_chain: onChain,
    macaroons,
    signing,
    wrong_input: wrongInput,
    closing,
  },
});
