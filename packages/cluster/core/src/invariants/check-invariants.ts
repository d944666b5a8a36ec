import type { Etcd } from "@leaderlab/etcd-core";
import type { InvariantChecks, InvariantName } from "../timeline/invariant-table.ts";
import type { Timeline } from "../timeline/timeline.ts";
import { type Contender, ElectionChecker } from "./election-checker.ts";
import { type DetectedViolation, EtcdChecker } from "./etcd-checker.ts";

export interface CheckInvariantsOptions {
  readonly timeline: Timeline;
  /** The election's key prefix, including the namespace. */
  readonly prefix: string;
  readonly nodes: () => readonly (Contender & { readonly isResigning: boolean })[];
  /** Updated with the number of times that each invariant is exercised. */
  readonly checks?: InvariantChecks;
}

/** Caps the reported violations of each invariant, since a broken cluster produces them continuously. */
const maxViolations = 100;

/**
 * Checks a cluster's invariants and records violations on its timeline. Returns a function that
 * must wrap the state machine of each etcd process.
 */
export function checkInvariants(options: CheckInvariantsOptions): (core: Etcd) => Etcd {
  const { timeline, prefix, nodes } = options;
  const { report, onExercised } = createReporter(options);
  /** The leases whose keys a scenario has deleted on purpose. */
  const excusedLeases = new Set<bigint | undefined>();
  timeline.onEvent((event) => {
    if (event.kind !== "adminAction" || event.action !== "deleteKey") return;
    excusedLeases.add(nodes().find(({ name }) => name === event.owner)?.leaseId);
  });
  const etcd = new EtcdChecker({
    prefix,
    report,
    onExercised,
    isHeldByLiveNode: (lease) =>
      !excusedLeases.has(lease) &&
      nodes().some(
        (node) => node.status === "running" && node.leaseId === lease && !node.isResigning,
      ),
    onChecked: (nowMs) => elections.check(nowMs),
  });
  const elections = new ElectionChecker({
    timeline,
    nodes,
    oldest: () => etcd.oldest,
    isBlocked: () => etcd.keys.isBlocked,
    report,
    onExercised,
  });
  return (core) => etcd.wrapCore(core);
}

/** Returns the callbacks through which a checker records violations and counts its checks. */
export function createReporter({
  timeline,
  checks = {},
}: Pick<CheckInvariantsOptions, "timeline" | "checks">) {
  const counts = new Map<InvariantName, number>();
  const report = ({ invariant, message }: DetectedViolation) => {
    const count = (counts.get(invariant) ?? 0) + 1;
    counts.set(invariant, count);
    if (count > maxViolations) return;
    const ending =
      count === maxViolations ? "; later violations of this invariant are not recorded" : "";
    timeline.append({ kind: "violation", invariant, message: message + ending });
  };
  const onExercised = (name: InvariantName) => {
    checks[name] = (checks[name] ?? 0) + 1;
  };
  return { report, onExercised };
}
