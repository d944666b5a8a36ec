import {
  type ClusterState,
  initialState,
  nextState,
  type Outage,
  type TimelineEvent,
} from "@leaderlab/cluster-core/state";
import type { FaultSpec } from "@leaderlab/cluster-faults";

type WithoutPosition<Event> = Event extends unknown
  ? Omit<Event, "seq" | "atMs" | "unixMs">
  : never;

/** An event without its sequence number and timestamps. */
export type EventInput = WithoutPosition<TimelineEvent>;

/** A list of events. A number sets the time, in milliseconds, of the events that follow it. */
export type Script = readonly (number | EventInput | readonly EventInput[])[];

/** Builds a timeline from a script. */
export function buildTimeline(...script: Script): readonly TimelineEvent[] {
  const events: TimelineEvent[] = [];
  let atMs = 0;
  for (const part of script.flat()) {
    if (typeof part === "number") atMs = part;
    else events.push({ ...part, seq: events.length + 1, atMs, unixMs: atMs });
  }
  return events;
}

/** Builds a single event. */
export function buildEvent(input: EventInput, atMs = 0): TimelineEvent {
  return { ...input, seq: 1, atMs, unixMs: atMs };
}

/** Returns the cluster's state after a script, starting from a running etcd. */
export function stateAfter(...script: Script): ClusterState {
  return buildTimeline(etcdStarts, ...script).reduce(nextState, initialState());
}

export const etcdStarts: EventInput = { kind: "etcdStarted", endpoint: "" };
export const etcdStops: EventInput = { kind: "etcdStopped", endpoint: "" };
export const invoiceAdded: EventInput = { kind: "invoiceAdded", target: "lnd-1" };
export const invoiceFails = { kind: "invoiceFailed", target: "lnd-1", reason: "" } as const;

/** Returns the events of a node that starts and campaigns. Its lease ID is its name. */
export function waits(node: string, member?: string): readonly EventInput[] {
  return [
    { kind: "nodeStarted", node, ...(member && { member }) },
    { kind: "campaigning", node, lease: node },
    { kind: "queued", node, lease: node },
  ];
}

export function elected(node: string): EventInput {
  return { kind: "elected", node, lease: node };
}

export function leads(node: string, member?: string): readonly EventInput[] {
  return [...waits(node, member), elected(node), { kind: "state", node, state: "SERVER_ACTIVE" }];
}

export function expires(node: string): EventInput {
  return { kind: "leaseExpired", node, lease: node };
}

export function inject(spec: FaultSpec): EventInput {
  return { kind: "faultInjected", fault: "fault", spec };
}

export function cut(link: string): EventInput {
  return inject({ kind: "blackhole", link });
}

/** Returns the events of members that follow etcd-1 in term 2, or that have no leader yet. */
export function members(count: number, hasLeader = true): readonly EventInput[] {
  return Array.from({ length: count }, (_value, index) => `etcd-${index + 1}`).flatMap(
    (member): readonly EventInput[] => [
      { kind: "memberStarted", member, endpoint: "" },
      ...(hasLeader ? [{ kind: "memberFollows", member, leader: "etcd-1", term: 2 } as const] : []),
    ],
  );
}

/** Builds an outage whose last success was one second before its first failure. */
export function buildOutage(failedMs: number, toMs?: number): Outage {
  const first = { ...invoiceFails, seq: 1, atMs: failedMs, unixMs: failedMs };
  return { fromMs: failedMs - 1000, failedMs, first, toMs };
}
