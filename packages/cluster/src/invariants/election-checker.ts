import { longestReconnectMs } from "@leaderlab/election";
import type { Timeline } from "../timeline/timeline.ts";
import type { TimelineEvent } from "../timeline/timeline-event.ts";
import type { DetectedViolation } from "./etcd-checker.ts";
import type { KeyRecord } from "./key-log.ts";

/** A node's part in the election. */
export interface Contender {
  readonly name: string;
  readonly status: string;
  readonly isElected: boolean;
  readonly isPaused: boolean;
  readonly leaseId: bigint | undefined;
  /** The create revision of its key; 0 before there is one. */
  readonly keyRevision: number;
}

/** What checking elections needs. */
export interface ElectionCheckerOptions {
  readonly timeline: Timeline;
  readonly nodes: () => readonly Contender[];
  /** The first key in the queue, as etcd has it. */
  readonly oldest: () => KeyRecord | undefined;
  readonly report: (violation: DetectedViolation) => void;
}

/**
 * How long a node may take to notice that it is first, once there are no faults: lnd's own timeout for a call to etcd
 * is 30 s, and for connecting 10 s.
 */
const patienceMs = 60_000;
const lookEveryMs = 1000;

/** Events that begin or end a fault: during one, no election is expected. */
const disruptions: ReadonlySet<TimelineEvent["kind"]> = new Set([
  "faultInjected",
  "faultUndone",
  "etcdStopped",
  "etcdStarted",
  "paused",
  "resumed",
  "knobsTurned",
]);

/** Checks each election against the queue, and that the first in the queue is elected. */
export class ElectionChecker {
  readonly #options: ElectionCheckerOptions;
  #lookedMs = Number.NEGATIVE_INFINITY;
  /** The first in the queue if it is not elected, and since when there are no faults. */
  #waiting: { readonly key: string; readonly sinceMs: number; isReported: boolean } | undefined;
  /** The first key, whose holder is elected. */
  #settled: string | undefined;
  #faults = 0;
  #hasEtcdReturned = false;
  /** Until then a node may still be waiting to dial etcd again. */
  #reconnectedByMs = Number.NEGATIVE_INFINITY;

  constructor(options: ElectionCheckerOptions) {
    this.#options = options;
    options.timeline.onEvent((event) => this.#receive(event));
  }

  /** Must be called as etcd's time advances. */
  look(nowMs: number): void {
    if (nowMs - this.#lookedMs < lookEveryMs) return;
    this.#lookedMs = nowMs;
    if (this.#hasEtcdReturned) this.#reconnectedByMs = nowMs + longestReconnectMs;
    this.#hasEtcdReturned = false;
    const { oldest, nodes, report } = this.#options;
    const first = oldest();
    if (first !== undefined && first.key === this.#settled) return;
    const holder = nodes().find(({ leaseId }) => leaseId !== undefined && leaseId === first?.lease);
    const isDue =
      first !== undefined &&
      holder?.status === "running" &&
      !holder.isElected &&
      !holder.isPaused &&
      this.#faults === 0;
    if (holder?.isElected === true) this.#settled = first?.key;
    if (!isDue) {
      this.#waiting = undefined;
      return;
    }
    if (this.#waiting?.key !== first.key) {
      this.#waiting = { key: first.key, sinceMs: nowMs, isReported: false };
    }
    const waitedMs = nowMs - this.#waiting.sinceMs;
    if (waitedMs < patienceMs || nowMs <= this.#reconnectedByMs || this.#waiting.isReported) return;
    this.#waiting.isReported = true;
    report({
      invariant: "firstInLineLeads",
      message: `${holder.name} is first in the queue for ${Math.round(waitedMs / 1000)} s and not elected`,
    });
  }

  #receive(event: TimelineEvent): void {
    if (event.kind === "faultInjected") this.#faults += 1;
    if (event.kind === "faultUndone") this.#faults -= 1;
    if (event.kind === "etcdStarted" || event.kind === "memberStarted")
      this.#hasEtcdReturned = true;
    if (disruptions.has(event.kind)) this.#waiting = undefined;
    if (event.kind === "elected") this.#judge(event.node);
  }

  #judge(name: string): void {
    const { nodes, oldest, report } = this.#options;
    const first = oldest();
    const revision = nodes().find((node) => node.name === name)?.keyRevision ?? 0;
    if (first === undefined || revision === 0 || first.createRevision >= revision) return;
    report({
      invariant: "electedInOrder",
      message:
        `${name} was elected with a key created at revision ${revision}, while ${first.key} of ` +
        `${first.value}, created at ${first.createRevision}, is in the election`,
    });
  }
}
