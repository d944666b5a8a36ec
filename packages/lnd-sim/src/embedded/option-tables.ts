import type { OptionTable } from "@leaderlab/options";
import type { LndOptions } from "./start-lnd.ts";
import type { NetworkOptions } from "./start-network.ts";

const sharedOptions = {
  version: true,
  clock: true,
  seed: true,
  flags: true,
  history: { maxMessages: true, maxBytes: true },
} as const;

/** The options of `startLnd`. */
export const lndOptionTable: OptionTable<LndOptions> = {
  ...sharedOptions,
  holdIn: true,
  lightning: true,
};

/** The options of `startNetwork`. */
export const networkOptionTable: OptionTable<NetworkOptions> = {
  ...sharedOptions,
  nodes: true,
  channels: { from: true, to: true, capacity: true, pushed: true },
};
