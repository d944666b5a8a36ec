import type { ClusterSnapshot } from "@leaderlab/cluster-core";
import { describeLabFault, listFaults } from "../../running/lab-faults.ts";
import type { ApiDeps } from "./route.ts";

type Sources = Pick<ApiDeps, "cluster" | "lab">;

/** Returns the active faults, including the settings that make something fail. */
export const getFaults = ({ cluster, lab }: Sources) => lab?.faults ?? listFaults(cluster);

export const describeFaults = (sources: Sources) => getFaults(sources).map(describeLabFault);

/** Returns the cluster's snapshot, with the same faults as `GET /api/faults`. */
export function takeSnapshot(
  sources: Sources,
): Omit<ClusterSnapshot, "faults"> & { readonly faults: ReturnType<typeof describeFaults> } {
  return { ...sources.cluster.snapshot(), faults: describeFaults(sources) };
}
