import { reachesEtcd, type TimelineEvent } from "@leaderlab/cluster-core/state";
import { formatTick } from "../../view/format-time.ts";
import { type DisplayedState, servesWithoutElection, viewNodes } from "../../view/node-view.ts";
import type { LeaseMonitor } from "../lease-monitor.ts";
import type { Countdown, MechanismView } from "../mechanism-view.ts";

/** Everything that the drawing of a cluster is made from. */
export interface DrawingInput {
  readonly state: DisplayedState;
  /** The run's events up to `atMs`. */
  readonly events: readonly TimelineEvent[];
  /** Undefined without a trace, which only a lesson's simulation has. */
  readonly mechanism: MechanismView | undefined;
  /** What is known of the leases without a trace. `expiries` has their deadlines, by lease ID. */
  readonly leases: { readonly ttlMs: number; readonly expiries: ReadonlyMap<string, number> };
  /** What the page has seen of a live lab's leases, and the speed of the lab's clock. */
  readonly live?: { readonly monitor: LeaseMonitor; readonly speed: number } | undefined;
  /** The nodes that keep their row in a large cluster. */
  readonly pinned?: readonly (string | undefined)[];
  /** The run's own readiness probe, if it has one. */
  readonly probeCommand?: string | undefined;
  readonly atMs: number;
  /** The time from which displayed times are measured. */
  readonly zeroMs: number;
  /** The boxes and kinds of part to draw, from `selectParts`. */
  readonly shown: ReadonlySet<string>;
  /** Hides countdowns and results, which would give away the answer. */
  readonly isGuessing: boolean;
  readonly labels?:
    | {
        readonly clients?: string;
        readonly nodes?: string;
        readonly notes?: Readonly<Record<string, string>>;
        readonly showsProbe?: boolean;
      }
    | undefined;
}

/** A part of the drawing that a moment can name. */
export interface Part {
  /** Its name, such as `lnd-2.session`. */
  readonly shows: string;
  /** Every word that describes its state. */
  readonly states: readonly string[];
  readonly text: string;
  readonly isProblem?: boolean;
  /** How much of its bar or ring is left, from 0 to 1. Undefined if nothing counts down. */
  readonly fraction?: number | undefined;
}

/** A box beside the rows, such as the clients or the database. */
export interface ServiceBox extends Part {
  readonly title: string;
  readonly subtitle?: string;
  /** What it holds, one line each. */
  readonly entries?: readonly string[];
}

/** Whether the nodes elect a leader. */
export function hasElection({ state }: DrawingInput): boolean {
  return !state.isStandalone && !state.nodes.some(servesWithoutElection);
}

/** Returns the words whose condition holds. */
export function listStates(conditions: Readonly<Record<string, boolean>>): readonly string[] {
  return Object.keys(conditions).filter((word) => conditions[word]);
}

/** Formats a countdown in whole seconds. It only reads `0 s` once it has run out. */
export function formatLeft(leftMs: number): string {
  return `${Math.ceil(Math.round(leftMs) / 1000)} s`;
}

/** Formats a time like the ticks of the timeline, such as `+38 s`. */
export function formatOffset(atMs: number, { zeroMs }: DrawingInput): string {
  return formatTick(atMs - zeroMs, 1000);
}

/** Returns the share of a countdown that is left. */
export function fractionLeft({ leftMs, totalMs }: Countdown): number {
  return totalMs > 0 ? Math.min(1, leftMs / totalMs) : 0;
}

export function isNodeDown(name: string, { state }: DrawingInput): boolean {
  return viewNodes(state).some((node) => node.name === name && node.appearance === "dead");
}

/** Whether etcd can answer a node. One that is backing off stays without it after it has returned. */
export function hasEtcd(name: string, { state, mechanism }: DrawingInput): boolean {
  const participant = mechanism?.participants.find((each) => each.name === name);
  return participant?.connection?.state !== "backoff" && reachesEtcd(state, name);
}

/** Returns the event in which the key of a lease was deleted. */
export function findKeyLoss(
  lease: string | null,
  { events }: DrawingInput,
): Extract<TimelineEvent, { kind: "leaseExpired" }> | undefined {
  const loss = events.findLast((event) => event.kind === "leaseExpired" && event.lease === lease);
  return loss?.kind === "leaseExpired" ? loss : undefined;
}
