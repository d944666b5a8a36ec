import type { TimelineEvent } from "@leaderlab/cluster-core/state";
import { countDown } from "./countdown.ts";
import type {
  ConnectionView,
  KeepAliveView,
  LeaderCheckResult,
  LeaderCheckView,
  ParticipantView,
  SessionView,
  ShutdownView,
  WatchView,
} from "./mechanism-view.ts";
import type { Traced, TraceIndex } from "./trace-index.ts";
import type { Leases } from "./view-leases.ts";

const maxKeepAlives = 4;

/** Returns the state of a node or a client at `atMs`. */
export function viewParticipant(
  index: TraceIndex,
  name: string,
  leases: Leases,
  atMs: number,
): ParticipantView {
  const sessions = index.records("session", name, atMs);
  const opened = sessions.findLast(({ change }) => change === "opened");
  const isLatest = ({ lease }: { readonly lease: string }) => lease === opened?.lease;
  const session = viewSession(sessions.filter(isLatest), atMs);
  const connections = index.records("connection", name, atMs);
  // A restarted process has a new connection before it has a new session.
  const carrier = opened && session?.state !== "closed" ? opened : connections.at(-1);
  const ownLeases = leases.byOwner.get(name) ?? [];
  const events = index.events(name, atMs);
  return {
    name,
    session,
    lease: ownLeases.find(({ id }) => id === opened?.lease),
    staleLeases: ownLeases.filter(
      ({ id, state }) => id !== opened?.lease && (state === "held" || state === "frozen"),
    ),
    keepAlives: listKeepAlives(index.records("keepAlive", name, atMs).filter(isLatest)).slice(
      -maxKeepAlives,
    ),
    connection: viewConnection(
      connections.filter(({ connection }) => connection === carrier?.connection),
      atMs,
    ),
    leaderCheck: viewLeaderCheck(index.records("leaderCheck", name, atMs), events, atMs),
    shutdown: listShutdowns(events).at(-1),
    watches: viewWatches(index, name, connections, atMs),
  };
}

function viewSession(records: readonly Traced<"session">[], atMs: number): SessionView | undefined {
  const [first] = records;
  const last = records.at(-1);
  if (first === undefined || last === undefined) return undefined;
  const start = records.findLast(({ change }) => change === "renewed") ?? first;
  const countdown = countDown(start.atMs, last.deadlineMs, atMs);
  const { change } = last;
  if (change === "opened" || change === "renewed") {
    return { ...countdown, state: "alive", sinceMs: first.atMs };
  }
  const ended = { ...countdown, leftMs: 0, sinceMs: last.atMs };
  return change === "stopped"
    ? { ...ended, state: "closed" }
    : { ...ended, state: "dead", reason: change };
}

/** Returns the latest state of each keep-alive. */
export function listKeepAlives(records: readonly Traced<"keepAlive">[]): readonly KeepAliveView[] {
  const entries = records.map(
    ({ lease, sentMs, state }) => [`${lease} ${sentMs}`, { sentMs, state }] as const,
  );
  return [...new Map(entries).values()];
}

function viewConnection(
  records: readonly Traced<"connection">[],
  atMs: number,
): ConnectionView | undefined {
  const last = records.at(-1);
  if (last === undefined) return undefined;
  if (last.retryMs === undefined) {
    return { state: last.state === "disconnected" ? "closed" : last.state, sinceMs: last.atMs };
  }
  const sinceMs = listBackoffs(records, atMs).at(-1)?.startMs ?? last.atMs;
  return { state: "backoff", sinceMs, backoff: countDown(last.atMs, last.retryMs, atMs) };
}

/** Returns the periods from a refused connection to the next successful one, or to its closing. */
export function listBackoffs(records: readonly Traced<"connection">[], untilMs: number) {
  const periods: { startMs: number; endMs: number }[] = [];
  let open: (typeof periods)[number] | undefined;
  for (const { state, atMs } of records) {
    if (state === "backoff" && open === undefined) {
      open = { startMs: atMs, endMs: untilMs };
      periods.push(open);
    } else if (open !== undefined && (state === "connected" || state === "closed")) {
      open.endMs = atMs;
      open = undefined;
    }
  }
  return periods;
}

function viewLeaderCheck(
  records: readonly Traced<"leaderCheck">[],
  events: readonly TimelineEvent[],
  atMs: number,
): LeaderCheckView | undefined {
  const started = events.findLast(({ kind }) => kind === "nodeStarted");
  if (started === undefined) return undefined;
  const result = listCheckResults(records).at(-1);
  const last = result && { last: result };
  const current = records.at(-1);
  if (current === undefined || current.atMs <= started.atMs) return { state: "off", ...last };
  const { state, dueMs } = current;
  const timer = dueMs !== undefined && { timer: countDown(current.atMs, dueMs, atMs) };
  return { state, ...timer, ...last };
}

export function listCheckResults(records: readonly Traced<"leaderCheck">[]): LeaderCheckResult[] {
  return records.flatMap(({ atMs, outcome }) => (outcome === undefined ? [] : { atMs, outcome }));
}

/** Returns a node's graceful shutdowns. One that is cut short by a kill ends there. */
export function listShutdowns(events: readonly TimelineEvent[]): readonly ShutdownView[] {
  const shutdowns: ShutdownView[] = [];
  let open: ShutdownView | undefined;
  for (const { kind, atMs } of events) {
    if (kind === "stopping") open ??= { cause: "signal", startMs: atMs };
    else if (kind === "leadershipLost") open ??= { cause: "leaderCheck", startMs: atMs };
    else if ((kind === "exited" || kind === "killed") && open !== undefined) {
      shutdowns.push({ ...open, endMs: atMs });
      open = undefined;
    }
  }
  return open === undefined ? shutdowns : [...shutdowns, open];
}

function viewWatches(
  index: TraceIndex,
  name: string,
  connections: readonly Traced<"connection">[],
  atMs: number,
): readonly WatchView[] {
  const closed = connections.filter(({ state }) => state === "closed");
  const watches = new Map<string, WatchView>();
  let previous: Traced<"watch"> | undefined;
  for (const record of index.records("watch", name, atMs)) {
    if (closed.some(({ connection }) => connection === record.connection)) continue;
    const { key, change, atMs: sinceMs } = record;
    const target = index.findKeyOwner(key);
    const before = watches.get(key);
    const watch = { ...before, key, ...(target !== undefined && { target }), sinceMs };
    if (change === "confirmed") {
      for (const other of watches.values()) if (other.state === "fired") watches.delete(other.key);
      watches.set(key, { ...watch, state: "watching" });
    } else if (change === "broken") watches.set(key, { ...watch, state: "broken" });
    else if (change !== "closed") {
      watches.set(key, { ...watch, ...before, state: "watching" });
    } else if (previous?.key === key && previous.change === "delete") {
      watches.set(key, { ...watch, state: "fired" });
    } else watches.delete(key);
    previous = record;
  }
  return [...watches.values()];
}
