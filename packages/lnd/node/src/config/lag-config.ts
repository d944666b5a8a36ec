import type { FlagValues } from "./flag-values.ts";

/** The settings of `--sim.lag`. */
export interface LagConfig {
  readonly seed: number;
  /** `--trickledelay`: the interval between batches of gossip. */
  readonly trickleMs: number;
}

/** Returns the lag settings, or undefined if the node does not lag. */
export function readLagConfig(values: FlagValues): LagConfig | undefined {
  const seed = values.get("sim.lag");
  return seed === 0 ? undefined : { seed, trickleMs: Number(values.get("trickledelay")) };
}
