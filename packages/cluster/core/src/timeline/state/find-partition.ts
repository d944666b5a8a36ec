import type { FaultSpec } from "../../faults/fault-table.ts";
import { isPartition } from "../../faults/is-partition.ts";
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
