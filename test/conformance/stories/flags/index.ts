import { type Line, openLine } from "../chain/line-network.ts";
import { defineStory, type StoryDefinition } from "../play-story.ts";
import { type OnChain, prepare } from "../regtest/lnd-steps.ts";
import { failureUpdates } from "./failure-updates.ts";
import { heldKeysends, holdSeconds, restartedHold } from "./keysend-hold.ts";
import { blindedPaths, estimates } from "./routing.ts";
import { transactionOrder } from "./transaction-order.ts";

const onBitcoind = { programs: "bitcoind and lnd", startHeight: 1 } as const;

/** Stories on a line of channels, whose nodes have flags that change the outcome of payments. */
export const flagStories: Readonly<Record<string, StoryDefinition>> = {
  "keysend-hold": defineStory<OnChain & Line>({
    ...onBitcoind,
    flags: [
      "--accept-keysend",
      `--keysend-hold-time=${holdSeconds}s`,
      "--routing.blinding.num-hops=3",
      "--routing.blinding.policy-increase-multiplier=1.5",
      "--routing.blinding.policy-decrease-multiplier=0.5",
    ],
    chapters: {
      prepare,
      transactions: transactionOrder,
      open: openLine,
      blinded: blindedPaths,
      failure_updates: failureUpdates,
      held: heldKeysends,
      restart: restartedHold,
    },
  }),
  apriori: defineStory<OnChain & Line>({
    ...onBitcoind,
    flags: [
      "--routerrpc.minrtprob=0.285",
      "--routerrpc.apriori.hopprob=0.4",
      "--routerrpc.apriori.weight=0.25",
      "--routerrpc.apriori.penaltyhalflife=100h",
      "--routerrpc.apriori.capacityfraction=0.8",
    ],
    chapters: { prepare, open: openLine, estimates },
  }),
  bimodal: defineStory<OnChain & Line>({
    ...onBitcoind,
    flags: [
      "--routerrpc.estimator=bimodal",
      "--routerrpc.minrtprob=0.25",
      "--routerrpc.bimodal.scale=200000000",
      "--routerrpc.bimodal.nodeweight=0.4",
      "--routerrpc.bimodal.decaytime=100h",
    ],
    chapters: { prepare, open: openLine, estimates },
  }),
};
