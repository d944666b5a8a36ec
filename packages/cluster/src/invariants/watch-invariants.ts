import type { Etcd } from "@leaderlab/etcd-core";
import type { Timeline } from "../timeline/timeline.ts";
import { type Contender, ElectionChecker } from "./election-checker.ts";
import { type DetectedViolation, EtcdChecker } from "./etcd-checker.ts";

/** What checking invariants needs. */
export interface WatchInvariantsOptions {
  readonly timeline: Timeline;
  /** Namespace and prefix of the election's keys, concatenated. */
  readonly prefix: string;
  readonly nodes: () => readonly (Contender & { readonly isResigning: boolean })[];
}

/** A broken cluster causes violations all the time: no more than this many are reported. */
const maxViolations = 100;

/**
 * Checks the invariants of one cluster, and reports each violation on its timeline. The returned function wraps the
 * core of each process of the cluster's etcd.
 */
export function watchInvariants(options: WatchInvariantsOptions): (core: Etcd) => Etcd {
  const { timeline, prefix, nodes } = options;
  let reported = 0;
  const report = ({ invariant, message }: DetectedViolation) => {
    reported += 1;
    if (reported <= maxViolations) timeline.append({ kind: "violation", invariant, message });
  };
  const etcd = new EtcdChecker({
    prefix,
    report,
    isHeldFirmly: (lease) =>
      nodes().some(
        (node) => node.status === "running" && node.leaseId === lease && !node.isResigning,
      ),
    onChecked: (nowMs) => elections.look(nowMs),
  });
  const elections = new ElectionChecker({ timeline, nodes, oldest: () => etcd.oldest, report });
  return (core) => etcd.wrapCore(core);
}
