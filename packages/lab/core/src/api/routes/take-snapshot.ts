import type { Cluster, ClusterSnapshot } from "@leaderlab/cluster-core";
import { describeLabFault, listFaults } from "../../running/lab-faults.ts";
import type { RunningLab } from "../../running/running-lab.ts";

/** A cluster, and the lab that runs it, if there is one. */
export interface SnapshotSources {
  readonly cluster: Cluster;
  readonly lab?: RunningLab | undefined;
}

/** Returns the active faults, including the settings that make something fail. */
export const getFaults = ({ cluster, lab }: SnapshotSources) => lab?.faults ?? listFaults(cluster);

export const describeFaults = (sources: SnapshotSources) =>
  getFaults(sources).map(describeLabFault);

/** Returns the cluster's snapshot, with the same faults as `GET /api/faults`. */
export function takeSnapshot(
  sources: SnapshotSources,
): Omit<ClusterSnapshot, "faults"> & { readonly faults: ReturnType<typeof describeFaults> } {
  return { ...sources.cluster.snapshot(), faults: describeFaults(sources) };
}
