import {
  type ClusterState,
  initialState,
  measureService,
  nextState,
  type TimelineEvent,
  type WindowName,
} from "@leaderlab/cluster-core/state";
import { listCalls } from "./list-calls.ts";

/** A finished run of a scenario, simulated or real. */
export interface FinishedRun {
  readonly events: readonly TimelineEvent[];
  /** When the run ended, in timeline milliseconds. */
  readonly endMs: number;
  /** The error of the step that failed, if one did. */
  readonly failedStep?: string | undefined;
  /** The scenario's failed expectations. */
  readonly unmetExpectations?: readonly string[];
  /** The calls that the scenario repeats, such as `lnd-1's GetInfo`. Their number varies. */
  readonly repeatedCalls?: readonly string[];
}

/** A duration or a time in milliseconds, or any other result as text. */
export type FactValue = number | string;

/** The value of a fact or a moment that did not occur in a run. */
export const absent = "none";

/** What one run shows from the outside. Both maps are keyed by display name. */
export interface Observation {
  /** The time of the first fault. Undefined if the run has none. */
  readonly faultMs: number | undefined;
  /** The time that moments are measured from: the first fault, or else the first node's start. */
  readonly originMs: number;
  /** Null means that the run had no way to measure the fact. */
  readonly facts: ReadonlyMap<string, FactValue | null>;
  /** When each milestone was reached, in milliseconds after `originMs`. */
  readonly moments: ReadonlyMap<string, number>;
}

/** Extracts the facts and moments that a simulated and a real run can be compared by. */
export function observeRun(run: FinishedRun): Observation {
  const { events, endMs } = run;
  const fault = events.find(isFault);
  const origin = fault ?? events.find(({ kind }) => kind === "nodeStarted");
  const originMs = origin?.atMs ?? 0;
  const later = events.filter(({ seq }) => seq > (origin?.seq ?? 0));
  const state = events.reduce(nextState, initialState());
  const service = measureService(events);
  const hasInvoices = events.some(
    ({ kind }) => kind === "invoiceAdded" || kind === "invoiceFailed",
  );
  const outages = service.outages.filter(({ toMs = endMs }) => toMs > originMs);
  const downtimeMs = outages.reduce(
    (max, { fromMs, toMs = endMs }) => Math.max(max, toMs - fromMs),
    0,
  );
  const recoveredMs = outages.at(-1)?.toMs;
  const facts = numberRepeats<FactValue | null>([
    ...(run.failedStep === undefined ? [] : [["failed step", stepNumber(run.failedStep)] as const]),
    ["final leader", listServing(state).join(" and ") || absent],
    ["most leaders", String(countMostLeaders(events))],
    ["exit codes", listExitCodes(events)],
    ...listFinalStates(state),
    ["downtime", hasInvoices ? downtimeMs : null],
    ["no leader", measureWindow("noLeader", run)],
    ["split brain", measureWindow("overlap", run)],
    ...measurePhases(events, origin?.seq ?? 0),
    ...listCalls(events, run.repeatedCalls),
  ]);
  const milestones = [
    ...later.flatMap((event) => {
      const name = describeMilestone(event);
      return name === undefined ? [] : [[name, event.atMs - originMs] as const];
    }),
    ...(recoveredMs === undefined
      ? []
      : [["invoices worked again", recoveredMs - originMs] as const]),
  ];
  return { faultMs: fault?.atMs, originMs, facts, moments: numberRepeats(milestones) };
}

const faultKinds: ReadonlySet<TimelineEvent["kind"]> = new Set([
  "faultInjected",
  "killed",
  "stopping",
  "paused",
  "memberStopped",
  "memberPaused",
  "clientKilled",
  "clientPaused",
  "etcdStopped",
  "etcdPaused",
  "postgresStopped",
  "postgresPaused",
  "wiped",
] as const);

function isFault(event: TimelineEvent): boolean {
  if (event.kind === "adminAction") return !["addUser", "disarmAlarm"].includes(event.action);
  return faultKinds.has(event.kind);
}

function describeMilestone(event: TimelineEvent): string | undefined {
  switch (event.kind) {
    case "leaseExpired":
      return event.removedBy === undefined ? `${event.node}'s lease expired` : undefined;
    case "elected":
      return `${event.node} was elected`;
    case "state":
      return event.state === "SERVER_ACTIVE" ? `${event.node} began serving` : undefined;
    case "leadershipLost":
      return `${event.node}'s check failed`;
    case "exited":
      return `${event.node} exited`;
    case "lockLost":
      return `${event.client} lost its lock`;
    default:
      return undefined;
  }
}

/** Makes names unique by numbering their repeats: `lnd-1 exited`, `lnd-1 exited (2)`. */
function numberRepeats<Value>(entries: readonly (readonly [string, Value])[]): Map<string, Value> {
  const counts = new Map<string, number>();
  return new Map(
    entries.map(([name, value]) => {
      const count = (counts.get(name) ?? 0) + 1;
      counts.set(name, count);
      return [
        count === 1 ? name : `${name} (${count})`,
        typeof value === "number" ? (Math.round(value) as Value) : value,
      ];
    }),
  );
}

/** Drops an error's details, which differ between runtimes. */
function stepNumber(problem: string): string {
  return /^step \d+/.exec(problem)?.[0] ?? "the setup";
}

function listServing({ nodes }: ClusterState): readonly string[] {
  return nodes
    .filter(({ state, isPaused }) => state === "SERVER_ACTIVE" && !isPaused)
    .map(({ name }) => name)
    .sort();
}

function countMostLeaders(events: readonly TimelineEvent[]): number {
  let state = initialState();
  let max = 0;
  for (const event of events) {
    state = nextState(state, event);
    if ("node" in event) max = Math.max(max, listServing(state).length);
  }
  return max;
}

/** Lists each node's distinct exit codes, so that a crash loop stays one short entry. */
function listExitCodes(events: readonly TimelineEvent[]): string {
  const exits = events.flatMap((event) =>
    event.kind === "exited" ? `${event.node}: ${event.code}` : [],
  );
  return [...new Set(exits)].sort().join(", ") || absent;
}

function listFinalStates({ nodes }: ClusterState): readonly (readonly [string, string])[] {
  return nodes.map(({ name, state, isPaused }) => [
    `${name}'s final state`,
    isPaused ? "paused" : (state ?? "down"),
  ]);
}

/** Returns the longest time for which a window was open. */
function measureWindow(name: WindowName, { events, endMs }: FinishedRun): number {
  let longestMs = 0;
  let openedMs: number | undefined;
  for (const event of events) {
    if (!("window" in event) || event.window !== name) continue;
    if (event.kind === "windowOpened") openedMs = event.atMs;
    else {
      longestMs = Math.max(longestMs, event.durationMs);
      openedMs = undefined;
    }
  }
  return Math.max(longestMs, openedMs === undefined ? 0 : endMs - openedMs);
}

/** A takeover or a shutdown of one lnd process. */
export interface NodePhase {
  readonly kind: "takeover" | "shutdown";
  readonly node: string;
  readonly start: TimelineEvent;
  /** Undefined if the process ended first or was killed, or if the run ended. */
  end?: TimelineEvent;
}

/**
 * Finds each takeover, from the election to SERVER_ACTIVE, and each shutdown, from the signal or
 * the failed leader check to the exit.
 */
export function findPhases(events: readonly TimelineEvent[]): readonly NodePhase[] {
  const phases: NodePhase[] = [];
  const open = new Map<string, NodePhase>();
  for (const event of events) {
    if (!("node" in event)) continue;
    const { node } = event;
    const begin = (kind: NodePhase["kind"]) => {
      if (open.has(`${kind} ${node}`)) return;
      const phase = { kind, node, start: event };
      open.set(`${kind} ${node}`, phase);
      phases.push(phase);
    };
    const finish = (kind: NodePhase["kind"], isComplete: boolean) => {
      const phase = open.get(`${kind} ${node}`);
      if (phase !== undefined && isComplete) phase.end = event;
      open.delete(`${kind} ${node}`);
    };
    if (event.kind === "elected") begin("takeover");
    else if (event.kind === "stopping" || event.kind === "leadershipLost") begin("shutdown");
    else if (event.kind === "state" && event.state === "SERVER_ACTIVE") finish("takeover", true);
    else if (event.kind === "exited" || event.kind === "killed") {
      finish("takeover", false);
      finish("shutdown", event.kind === "exited");
    }
  }
  return phases;
}

function measurePhases(
  events: readonly TimelineEvent[],
  originSeq: number,
): readonly (readonly [string, FactValue])[] {
  return findPhases(events)
    .filter(({ start }) => start.seq >= originSeq)
    .map(({ kind, node, start, end }) => [
      `${node}'s ${kind}`,
      end === undefined ? "unfinished" : end.atMs - start.atMs,
    ]);
}
