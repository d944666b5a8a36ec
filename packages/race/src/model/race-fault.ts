import { formatSeconds } from "@leaderlab/clock";

/** A kind of fault that a race injects into a copy, its link or etcd. */
export type RaceFaultKind = (typeof raceFaultKinds)[number];

/**
 * All kinds of fault, as `--faults` names them. `cut` partitions the leader from etcd, and `outage` partitions every
 * copy. `etcdAway` restarts etcd, and `memberAway` restarts one of its members.
 */
export const raceFaultKinds = [
  "cut",
  "reset",
  "slow",
  "freeze",
  "kill",
  "terminate",
  "etcdAway",
  "outage",
  "memberAway",
] as const;

/** The faults that affect only the leader, so that another copy has to take over. */
export const leaderFaultKinds: readonly RaceFaultKind[] = ["cut", "freeze", "kill", "terminate"];

/** A scheduled fault. Its target is chosen when it is injected. */
export interface PlannedFault {
  readonly kind: RaceFaultKind;
  /** If set, the fault is injected before the copies start, and ends `lastsMs` after the first copy starts working. */
  readonly isAtStart?: true;
  /** The delay between the election of a leader and the fault. */
  readonly afterMs: number;
  /** The minimum duration. For `kill` and `terminate`, the delay until the copy is restarted. */
  readonly lastsMs: number;
  /** For `memberAway`, the index of the etcd member to kill. Default: 0. */
  readonly member?: number;
}

/**
 * What a fault was observed to do.
 *
 * - `confirmed`: it took effect, and the race went on long enough to see the consequences.
 * - `noTraffic`: the affected links carried no traffic.
 * - `ignored`: the partitioned leader kept working and no other copy took over.
 * - `noTakeover`: the leader stopped, but no other copy took over.
 * - `unfinished`: the race ended too early to tell.
 */
export type FaultEffect = "confirmed" | "noTraffic" | "ignored" | "noTakeover" | "unfinished";

/** An injected fault. Times are milliseconds since the start of the race. */
export interface PlayedFault {
  readonly kind: RaceFaultKind;
  /** The copy or etcd member; undefined if the fault affects all copies. */
  readonly target: string | undefined;
  readonly fromMs: number;
  /** Undefined while the fault is active. */
  readonly toMs: number | undefined;
  /** Set once the race is over. */
  readonly effect?: FaultEffect;
}

const descriptions: { readonly [Kind in RaceFaultKind]: (target: string) => string } = {
  cut: (target) => `${target} was partitioned from etcd`,
  reset: (target) => `${target}'s connections to etcd were reset`,
  slow: () => "latency was added to all links",
  freeze: (target) => `${target} was frozen`,
  kill: (target) => `${target} was killed`,
  terminate: (target) => `${target} received SIGTERM`,
  etcdAway: () => "etcd was restarted",
  outage: () => "all copies were partitioned from etcd",
  memberAway: (target) => `member ${target} was killed`,
};

/** Describes a fault, as in `copy-1 was partitioned from etcd at 4.9 s`. */
export function describeFault({ kind, target = "" }: PlayedFault, atMs: number): string {
  return `${descriptions[kind](target)} at ${formatSeconds(atMs, 1)}`;
}
