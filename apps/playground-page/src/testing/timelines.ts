import {
  type ClusterState,
  type FaultSpec,
  initialState,
  nextState,
  type Outage,
  type TimelineEvent,
} from "@leaderlab/cluster/state";

type Unplaced<Event> = Event extends unknown ? Omit<Event, "seq" | "atMs" | "unixMs"> : never;

/** An event without its place on a timeline. */
export type Happening = Unplaced<TimelineEvent>;

/** Events, or a number: the time of those that follow, in milliseconds. */
export type Script = readonly (number | Happening | readonly Happening[])[];

/** The timeline of a script. */
export function timelineOf(...script: Script): readonly TimelineEvent[] {
  const events: TimelineEvent[] = [];
  let atMs = 0;
  for (const part of script.flat()) {
    if (typeof part === "number") atMs = part;
    else events.push({ ...part, seq: events.length + 1, atMs, unixMs: atMs });
  }
  return events;
}

/** One event at a time. */
export function eventOf(happening: Happening, atMs = 0): TimelineEvent {
  return { ...happening, seq: 1, atMs, unixMs: atMs };
}

/** The cluster after a script, which begins with a running etcd. */
export function stateOf(...script: Script): ClusterState {
  return timelineOf(etcdStarts, ...script).reduce(nextState, initialState());
}

export const etcdStarts: Happening = { kind: "etcdStarted", endpoint: "" };
export const etcdStops: Happening = { kind: "etcdStopped", endpoint: "" };
export const invoiceAdded: Happening = { kind: "invoiceAdded", target: "lnd-1" };
export const invoiceFails = { kind: "invoiceFailed", target: "lnd-1", reason: "" } as const;

/** A node starts and puts its key, whose lease has the node's name. */
export function waits(node: string, member?: string): readonly Happening[] {
  return [
    { kind: "nodeStarted", node, ...(member && { member }) },
    { kind: "campaigning", node, lease: node },
    { kind: "queued", node, lease: node },
  ];
}

export function elected(node: string): Happening {
  return { kind: "elected", node, lease: node };
}

export function leads(node: string, member?: string): readonly Happening[] {
  return [...waits(node, member), elected(node), { kind: "state", node, state: "SERVER_ACTIVE" }];
}

export function expires(node: string): Happening {
  return { kind: "leaseExpired", node, lease: node };
}

export function inject(spec: FaultSpec): Happening {
  return { kind: "faultInjected", fault: "fault", spec };
}

export function cut(link: string): Happening {
  return inject({ kind: "blackhole", link });
}

/** Members that follow etcd-1 in term 2 or, without a leader, have not voted yet. */
export function members(count: number, hasLeader = true): readonly Happening[] {
  return Array.from({ length: count }, (_value, index) => `etcd-${index + 1}`).flatMap(
    (member): readonly Happening[] => [
      { kind: "memberStarted", member, endpoint: "" },
      ...(hasLeader ? [{ kind: "memberFollows", member, leader: "etcd-1", term: 2 } as const] : []),
    ],
  );
}

/** An outage whose last success was a second before its first failure. */
export function outageOf(failedMs: number, toMs?: number): Outage {
  const first = { ...invoiceFails, seq: 1, atMs: failedMs, unixMs: failedMs };
  return { fromMs: failedMs - 1000, failedMs, first, toMs };
}
