import type { ClusterState, FaultSpec } from "@leaderlab/cluster/state";

/** The fault that lets nothing pass between two members. */
export function cutBetween(
  { faults }: ClusterState,
  one: string,
  other: string,
): FaultSpec | undefined {
  if (one === other) return undefined;
  const links = [`${one}:${other}`, `${other}:${one}`, `*:${one}`, `*:${other}`];
  return faults.find(
    ({ spec }) => (spec.kind === "blackhole" || spec.kind === "reset") && links.includes(spec.link),
  )?.spec;
}
