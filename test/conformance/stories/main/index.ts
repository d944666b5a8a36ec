import { defineStory } from "../play-story.ts";
import { graph, opening } from "./channels.ts";
import { closing, forcing, forcingWithHtlc, last } from "./closing.ts";
import { holding, intercepting, invoiceMistakes, invoices } from "./invoices.ts";
import { paying } from "./paying.ts";
import { history, spontaneous, triangle } from "./routing.ts";
import { coins, fresh, openMistakes, peers } from "./setup.ts";
import type { Shared } from "./shared.ts";
import { macaroons, sending, signing } from "./wallet.ts";

/** Public channels from alice to bob to carol, and later a private one from alice to carol. */
export const mainStory = defineStory<Shared>({
  flags: ["--accept-keysend", "--accept-amp"],
  chapters: {
    fresh,
    coins,
    peers,
    open_mistakes: openMistakes,
    opening,
    graph,
    invoices,
    paying,
    spontaneous,
    holding,
    intercepting,
    history,
    triangle,
    sending,
    signing,
    macaroons,
    closing,
    forcing,
    forcing_with_htlc: forcingWithHtlc,
    invoice_mistakes: invoiceMistakes,
    last,
  },
});
