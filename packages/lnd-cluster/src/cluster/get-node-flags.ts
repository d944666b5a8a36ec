import { nodeOptionTable } from "@leaderlab/lnd-sim";
import { conflictingNames } from "@leaderlab/options";

type Flags = readonly string[] | ((index: number) => readonly string[]);

interface FlagOptions {
  readonly lndVersion?: string;
  readonly flags?: Flags;
  readonly lndFlags?: Flags;
}

/** Returns the lnd flags that a cluster's options give to the node at `index`. */
export function getNodeFlags(options: FlagOptions, index: number): readonly string[] {
  const [flags, oldFlags] = (["lndFlags", "flags"] as const).map((name) => {
    const option = options[name];
    if (typeof option !== "function") return option;
    const result = option.call(options, index) ?? [];
    return nodeOptionTable.lndFlags(result, `startCluster: the result of ${name}()`);
  });
  if (flags && oldFlags && JSON.stringify(flags) !== JSON.stringify(oldFlags)) {
    throw conflictingNames("startCluster", "flags", "lndFlags");
  }
  const { lndVersion: version } = options;
  return [...(version ? [`--sim.version=${version}`] : []), ...(flags ?? oldFlags ?? [])];
}
