import { formatSeconds } from "@leaderlab/clock";
import { longestReconnectMs } from "@leaderlab/election-client";
import type { InvariantName } from "../timeline/invariant-table.ts";
import type { Timeline } from "../timeline/timeline.ts";
import type { TimelineEvent } from "../timeline/timeline-event.ts";
import type { DetectedViolation } from "./etcd-checker.ts";
import type { KeyRecord } from "./key-log.ts";

/** The state of a node that is relevant to the election. */
export interface Contender {
  readonly name: string;
  readonly status: string;
  readonly isElected: boolean;
  readonly isPaused: boolean;
  readonly leaseId: bigint | undefined;
  /** The create revision of the node's election key, or 0 if it has none yet. */
  readonly keyRevision: number;
}

export interface ElectionCheckerOptions {
  readonly timeline: Timeline;
  readonly nodes: () => readonly Contender[];
  /** Returns the oldest election key, according to etcd. */
  readonly oldest: () => KeyRecord | undefined;
  /** Returns true if an older key without a lease, which never expires, blocks the election. */
  readonly isBlocked?: () => boolean;
  readonly report: (violation: DetectedViolation) => void;
  /** Called whenever something happens that could have violated the invariant. */
  readonly onExercised?: (invariant: InvariantName) => void;
}

/**
 * How long the first node in the queue may take to be elected when no fault is active. This covers
 * lnd's timeouts for an etcd request (30 s) and for connecting (10 s).
 */
const electionTimeoutMs = 60_000;
const checkIntervalMs = 1000;

/** Events that start or end a fault. Each one restarts the election timeout. */
const disruptions: ReadonlySet<TimelineEvent["kind"]> = new Set([
  "faultInjected",
  "faultUndone",
  "etcdStopped",
  "etcdStarted",
  "etcdPaused",
  "etcdResumed",
  "adminAction",
  "paused",
  "resumed",
  "knobsTurned",
]);

/**
 * Checks that nodes are elected in queue order, and that the first node in the queue is elected in
 * time.
 */
export class ElectionChecker {
  readonly #options: ElectionCheckerOptions;
  #lastCheckMs = Number.NEGATIVE_INFINITY;
  /** The first key in the queue while its holder is not yet elected, and when the wait began. */
  #pendingElection:
    | { readonly key: string; readonly sinceMs: number; isReported: boolean }
    | undefined;
  /** The first key in the queue, once its holder has been elected. */
  #leaderKey: string | undefined;
  #activeFaults = 0;
  #hasEtcdRestarted = false;
  /** Until this time, a node may still be in its reconnect backoff after an etcd restart. */
  #reconnectedByMs = Number.NEGATIVE_INFINITY;

  constructor(options: ElectionCheckerOptions) {
    this.#options = options;
    options.timeline.onEvent((event) => this.#handleEvent(event));
  }

  /** Checks for an overdue election. Must be called whenever etcd's clock advances. */
  check(nowMs: number): void {
    if (nowMs - this.#lastCheckMs < checkIntervalMs) return;
    this.#lastCheckMs = nowMs;
    if (this.#hasEtcdRestarted) this.#reconnectedByMs = nowMs + longestReconnectMs;
    this.#hasEtcdRestarted = false;
    const { oldest, nodes, report } = this.#options;
    const oldestKey = oldest();
    if (oldestKey !== undefined && oldestKey.key === this.#leaderKey) return;
    const holder = nodes().find(
      ({ leaseId }) => leaseId !== undefined && leaseId === oldestKey?.lease,
    );
    const shouldBeElected =
      oldestKey !== undefined &&
      holder?.status === "running" &&
      !holder.isElected &&
      !holder.isPaused &&
      this.#activeFaults === 0 &&
      this.#options.isBlocked?.() !== true;
    if (holder?.isElected === true) this.#leaderKey = oldestKey?.key;
    if (!shouldBeElected) {
      this.#pendingElection = undefined;
      return;
    }
    if (this.#pendingElection?.key !== oldestKey.key) {
      this.#pendingElection = { key: oldestKey.key, sinceMs: nowMs, isReported: false };
    }
    const waitedMs = nowMs - this.#pendingElection.sinceMs;
    if (
      waitedMs < electionTimeoutMs ||
      nowMs <= this.#reconnectedByMs ||
      this.#pendingElection.isReported
    )
      return;
    this.#pendingElection.isReported = true;
    report({
      invariant: "firstInLineLeads",
      message: `${holder.name} is first in the queue for ${formatSeconds(waitedMs, 0)} and not elected`,
    });
  }

  #handleEvent(event: TimelineEvent): void {
    if (event.kind === "faultInjected") this.#activeFaults += 1;
    if (event.kind === "faultUndone") this.#activeFaults -= 1;
    if (event.kind === "etcdStarted" || event.kind === "memberStarted")
      this.#hasEtcdRestarted = true;
    if (disruptions.has(event.kind)) this.#pendingElection = undefined;
    if (event.kind === "elected") this.#checkOrder(event.node);
  }

  #checkOrder(name: string): void {
    const { nodes, oldest, report } = this.#options;
    const oldestKey = oldest();
    const revision = nodes().find((node) => node.name === name)?.keyRevision ?? 0;
    if (oldestKey === undefined || revision === 0) return;
    this.#options.onExercised?.("electedInOrder");
    this.#options.onExercised?.("firstInLineLeads");
    if (oldestKey.createRevision >= revision) return;
    report({
      invariant: "electedInOrder",
      message:
        `${name} was elected with a key created at revision ${revision}, while ${oldestKey.key} of ` +
        `${oldestKey.value}, created at ${oldestKey.createRevision}, is in the election`,
    });
  }
}
