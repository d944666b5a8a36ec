import { type FaultSpec, isPartition } from "@leaderlab/cluster-faults";
import type { ClusterState } from "./cluster-state.ts";

/** Returns the fault that partitions two members, if there is one. */
export function findPartition(
  { faults }: ClusterState,
  a: string,
  b: string,
): FaultSpec | undefined {
  if (a === b) return undefined;
  const links = [`${a}:${b}`, `${b}:${a}`, `*:${a}`, `*:${b}`];
  return faults.find(({ spec }) => isPartition(spec) && links.includes(spec.link))?.spec;
}
