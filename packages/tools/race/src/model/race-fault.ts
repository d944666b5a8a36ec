import { formatSeconds } from "@leaderlab/clock";
import { getServerNames } from "./server-names.ts";

/** A kind of fault that a race injects into a copy, its link or the server. */
export type RaceFaultKind = (typeof raceFaultKinds)[number];

/**
 * All kinds of fault, as results and recordings name them. docs/guides/race.md describes each one.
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
  "halfOpen",
  "cutStandby",
  "delay",
  "revoke",
  "deleteKey",
  "compact",
  "errors",
  "terminateStandby",
  "cutOneStandby",
  "killStandby",
  "killOthers",
] as const;

const preferredNames: { readonly [kind: string]: string } = {
  cut: "partition",
  cutStandby: "partitionStandby",
  cutOneStandby: "partitionOneStandby",
  freeze: "pause",
  etcdAway: "etcdDown",
  memberAway: "memberDown",
};

/** Returns a kind's name in `--faults` and in messages, which matches the faults of a cluster. */
export function preferredRaceFaultName(kind: string): string {
  return preferredNames[kind] ?? kind;
}

/** The faults that need control of the server, and so cannot be injected into the user's own backend. */
export const serverFaultKinds: readonly RaceFaultKind[] = [
  "etcdAway",
  "memberAway",
  "revoke",
  "deleteKey",
  "compact",
  "errors",
];

/** The faults that are injected only on request. etcd's own lock recipe never notices that its key was deleted. */
export const optionalFaultKinds: readonly RaceFaultKind[] = ["deleteKey"];

/** The faults that hit all standbys. The damage shows only in the next election, so a `kill` of the leader follows. */
export const standbyFaultKinds: readonly RaceFaultKind[] = ["cutStandby", "compact"];

/** The faults that hit one standby, while the leader and the other standbys carry on. */
export const singleStandbyFaultKinds: readonly RaceFaultKind[] = [
  "terminateStandby",
  "cutOneStandby",
  "killStandby",
];

/** A kind of fault that a race could not inject. */
export interface SkippedFault {
  /** The kind, or `restart` for a restart of the server. */
  readonly name: string;
  /** Such as `needs control of the server`. */
  readonly reason: string;
}

/** The faults that affect only the leader, so that another copy has to take over. */
export const leaderFaultKinds: readonly RaceFaultKind[] = ["cut", "freeze", "kill", "terminate"];

/** A scheduled fault. Its target is chosen when it is injected. */
export interface PlannedFault {
  readonly kind: RaceFaultKind;
  /** If set, the fault is injected before the copies start, and ends `lastsMs` after the first copy starts working, or earlier if none does. */
  readonly isAtStart?: true;
  /** The delay between the election of a leader and the fault. */
  readonly afterMs: number;
  /** The minimum duration. For a fault that ends a process, the delay until the copy is restarted. */
  readonly lastsMs: number;
  /** For `memberAway`, the index of the etcd member to kill. Default: 0. */
  readonly member?: number;
  /** For `kill` and `killOthers`, delays the restart until a standby takes over or the standbys count as idle. */
  readonly awaitsTakeover?: true;
  /** For `delay`, makes the responses late by less than a third of the TTL. */
  readonly hasShortDelay?: true;
}

/**
 * What a fault was observed to do.
 *
 * - `confirmed`: it took effect, and the race went on long enough to see the consequences.
 * - `noTraffic`: the affected links carried no traffic, or the fault had nothing else to act on.
 * - `ignored`: the partitioned leader kept working and no other copy took over.
 * - `noTakeover`: the leader stopped, but no other copy took over.
 * - `unfinished`: the race ended too early to tell.
 */
export type FaultEffect = "confirmed" | "noTraffic" | "ignored" | "noTakeover" | "unfinished";

/** An injected fault. Times are milliseconds since the start of the race. */
export interface PlayedFault {
  readonly kind: RaceFaultKind;
  /** The copy or etcd member; undefined if the fault affects several copies. */
  readonly target: string | undefined;
  readonly fromMs: number;
  /** Undefined while the fault is active. */
  readonly toMs: number | undefined;
  /** Set once the race is over. */
  readonly effect?: FaultEffect;
}

type Phrases = (target: string, server: string) => readonly [title: string, sentence: string];

const phrases: { readonly [Kind in RaceFaultKind]: Phrases } = {
  cut: (target, server) => [
    `Partition ${target} from ${server}`,
    `${target} was partitioned from ${server}`,
  ],
  reset: (target, server) => [
    `Reset ${target}'s connections`,
    `${target}'s connections to ${server} were reset`,
  ],
  slow: () => ["100 ms latency, all copies", "latency was added to all links"],
  freeze: (target) => [`Freeze ${target}`, `${target} was frozen`],
  kill: (target) => [`kill -9 ${target}`, `${target} was killed`],
  terminate: (target) => [`Send SIGTERM to ${target}`, `${target} received SIGTERM`],
  etcdAway: () => ["Restart etcd", "etcd was restarted"],
  outage: (_, server) => [
    `Partition all copies from ${server}`,
    `all copies were partitioned from ${server}`,
  ],
  memberAway: (target) => [`Kill member ${target}`, `member ${target} was killed`],
  halfOpen: (target) => [
    `Half-close ${target}'s connections`,
    `${target}'s connections were closed on the server's side`,
  ],
  cutStandby: (_, server) => [
    `Partition the standbys from ${server}`,
    `the standbys were partitioned from ${server}`,
  ],
  delay: (target) => [`Delay ${target}'s traffic`, `${target}'s traffic was delayed by seconds`],
  revoke: (target) => [`Revoke ${target}'s lease`, `${target}'s lease was revoked`],
  deleteKey: (target) => [`Delete ${target}'s key`, `${target}'s key was deleted`],
  compact: () => ["Compact etcd's history", "etcd's history was compacted"],
  errors: () => ["Fail all requests to etcd", "etcd answered all requests with errors"],
  terminateStandby: (target) => [
    `Send SIGTERM to standby ${target}`,
    `standby ${target} received SIGTERM`,
  ],
  cutOneStandby: (target, server) => [
    `Partition standby ${target} from ${server}`,
    `standby ${target} was partitioned from ${server}`,
  ],
  killStandby: (target) => [`kill -9 standby ${target}`, `standby ${target} was killed`],
  killOthers: () => ["kill -9 all but one standby", "all copies but one standby were killed"],
};

/** Describes a fault in a race on the built-in etcd, as in `copy-1 was partitioned from etcd at 4.9 s`. */
export function describeFault(fault: PlayedFault, atMs: number): string {
  return describeInjection({ ...fault, fromMs: atMs }, undefined);
}

/** Describes a fault and its time in a race that may have a backend. */
export function describeInjection(
  { kind, target = "", fromMs }: PlayedFault,
  backend: string | undefined,
): string {
  const [, sentence] = phrases[kind](target, getServerNames(backend).server);
  return `${sentence} at ${formatSeconds(fromMs, 1)}`;
}

/** Returns a fault's heading, as in `Partition copy-1 from etcd`. */
export function getFaultTitle({ kind, target = "" }: PlayedFault, backend?: string): string {
  return phrases[kind](target, getServerNames(backend).server)[0];
}
