import { defineStory } from "../play-story.ts";
import { feeBump, redirect, reorgs, severalOutputs, whileStopped } from "./deposits.ts";
import { maturity, notifier } from "./notifier.ts";
import { Scene, type Shared } from "./scene.ts";
import { reorganizedSend, replacedSend } from "./sends.ts";

/** What the wallet and the chain notifier report when transactions are replaced, and blocks undone. */
export const reorgsStory = defineStory<Shared>({
  flags: [],
  chapters: {
    async setup(story, shared) {
      shared.scene = new Scene(story);
      await shared.scene.fundCustomer();
    },
    several_outputs: severalOutputs,
    fee_bump: feeBump,
    redirect,
    reorgs,
    while_stopped: whileStopped,
    reorganized_send: reorganizedSend,
    replaced_send: replacedSend,
    notifier,
    maturity,
  },
});
