import type { Etcd } from "@leaderlab/etcd-core";
import type { Timeline } from "../timeline/timeline.ts";
import { type Contender, ElectionChecker } from "./election-checker.ts";
import { type DetectedViolation, EtcdChecker } from "./etcd-checker.ts";

export interface CheckInvariantsOptions {
  readonly timeline: Timeline;
  /** The election's key prefix, including the namespace. */
  readonly prefix: string;
  readonly nodes: () => readonly (Contender & { readonly isResigning: boolean })[];
}

/** Caps the number of reported violations, since a broken cluster produces them continuously. */
const maxViolations = 100;

/**
 * Checks the invariants of one cluster, and reports each violation on its timeline. The returned function wraps the
 * core of each process of the cluster's etcd.
 */
export function checkInvariants(options: CheckInvariantsOptions): (core: Etcd) => Etcd {
  const { timeline, prefix, nodes } = options;
  let reported = 0;
  const report = ({ invariant, message }: DetectedViolation) => {
    reported += 1;
    if (reported <= maxViolations) timeline.append({ kind: "violation", invariant, message });
  };
  const etcd = new EtcdChecker({
    prefix,
    report,
    isHeldByLiveNode: (lease) =>
      nodes().some(
        (node) => node.status === "running" && node.leaseId === lease && !node.isResigning,
      ),
    onChecked: (nowMs) => elections.check(nowMs),
  });
  const elections = new ElectionChecker({ timeline, nodes, oldest: () => etcd.oldest, report });
  return (core) => etcd.wrapCore(core);
}
