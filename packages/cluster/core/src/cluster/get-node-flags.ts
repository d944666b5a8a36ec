import { nodeOptionTable } from "@leaderlab/lnd-sim";

interface FlagOptions {
  readonly lndVersion?: string;
  readonly lndFlags?: readonly string[] | ((index: number) => readonly string[]);
}

/** Returns the lnd flags that a cluster's options give to the node at `index`. */
export function getNodeFlags(options: FlagOptions, index: number): readonly string[] {
  const { lndVersion, lndFlags = [] } = options;
  const flags =
    typeof lndFlags === "function"
      ? nodeOptionTable.lndFlags(
          lndFlags.call(options, index) ?? [],
          "startCluster: the result of lndFlags()",
        )
      : lndFlags;
  return [...(lndVersion ? [`--sim.version=${lndVersion}`] : []), ...flags];
}
