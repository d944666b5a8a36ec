// A copy that sends a fencing token with every write may go on after it has lost its lock, because the database rejects
// its writes once a successor has written. LAB_WORK stands in for that database.
import { type CopyEvent, sortEvents } from "../model/copy-event.ts";
import { type Lag, lagAllowanceMs } from "./lag.ts";
import { continuousWorkMs, type Span } from "./spans.ts";

/** How long a copy's writes may keep arriving after it should have stopped, because they were already under way. */
const inFlightMs = 300;
/** A copy may stop this many of its usual write intervals after its last write. */
const maxIntervalsToStop = 1.5;
/** The events that can keep a copy from writing while it holds the lock. */
const interruptions: readonly CopyEvent["kind"][] = [
  "woken",
  "isolated",
  "connected",
  "blocked",
  "unblocked",
];

/** What the checks in this file need to know about a race. */
export interface FencingLimits {
  /** Without a TTL, nothing is tolerated. */
  readonly ttlMs?: number | undefined;
  readonly lags?: readonly Lag[];
  readonly isLive?: boolean;
}

/** A report to LAB_WORK with a fencing token. */
interface Write {
  readonly event: CopyEvent;
  readonly token: number;
  /** The copy whose newer token got this write rejected. Undefined if it was accepted. */
  readonly fencedBy: string | undefined;
}

/** Two copies that worked at once. The one that should have stopped comes first. */
type Overlap = Span & { readonly copies: readonly string[] };

/** The writes of former leaders that fencing has stopped. */
export interface FencedWrites {
  /** The events without those writes, which did no work. */
  readonly events: readonly CopyEvent[];
  readonly rejections: readonly Overlap[];
}

/**
 * Sorts out the rejected writes that do no harm: those of a former leader that gives up at the first rejection. A copy
 * that writes on stays in the events, and so does a new leader whose token is older than its predecessor's.
 */
export function separateFencedWrites(
  events: readonly CopyEvent[],
  { ttlMs, lags = [] }: FencingLimits,
): FencedWrites {
  if (ttlMs === undefined) return { events, rejections: [] };
  const terms = Map.groupBy(listWrites(events), ({ event, token }) => `${event.copy} ${token}`);
  const harmless = new Set<CopyEvent>();
  const rejections: Overlap[] = [];
  for (const term of terms.values()) {
    const rejected = term.filter(({ fencedBy }) => fencedBy !== undefined);
    const [first] = rejected;
    if (first?.fencedBy === undefined) continue;
    const { copy, atMs: fromMs } = first.event;
    const span = { fromMs, toMs: rejected.at(-1)?.event.atMs ?? fromMs };
    const gaveUp = span.toMs - fromMs <= inFlightMs + lagAllowanceMs(span, lags);
    const wasInterrupted = (event: CopyEvent) =>
      event.copy === copy &&
      interruptions.includes(event.kind) &&
      event.atMs <= fromMs &&
      event.atMs >= fromMs - 2 * ttlMs;
    const wasLeader = rejected.length < term.length || events.some(wasInterrupted);
    if (!gaveUp || !wasLeader) continue;
    for (const { event } of rejected) harmless.add(event);
    rejections.push({ ...span, copies: [copy, first.fencedBy] });
  }
  if (harmless.size === 0) return { events, rejections };
  return { events: events.filter((event) => !harmless.has(event)), rejections };
}

/**
 * Returns the former leader if fencing made an overlap harmless. That copy's token is older than its successor's, it
 * wrote regularly until it stopped, and none of its writes got through once the successor had begun.
 */
export function findFencedCopy(
  overlap: Overlap,
  events: readonly CopyEvent[],
  { ttlMs, lags = [], isLive = false }: FencingLimits,
): string | undefined {
  const { copies, fromMs, toMs } = overlap;
  if (ttlMs === undefined || copies.length !== 2) return undefined;
  const writes = listWrites(events);
  const allowanceMs = lagAllowanceMs(overlap, lags);
  return copies.find((copy) => {
    const own = writes.filter(({ event }) => event.copy === copy && event.atMs <= toMs);
    const last = own.at(-1);
    const term = own.filter(({ token }) => token === last?.token);
    if (last === undefined || term.length < 2 || (term[0]?.event.atMs ?? toMs) >= fromMs)
      return false;
    const successor = writes.find(
      ({ event }) => event.copy !== copy && copies.includes(event.copy) && event.atMs >= fromMs,
    );
    if (successor === undefined ? !isLive : successor.token <= last.token) return false;
    const during = events.filter((e) => e.copy === copy && e.atMs > fromMs && e.atMs <= toMs);
    const gotThrough = term.some(
      ({ event, fencedBy }) =>
        fencedBy === undefined && event.atMs > fromMs + inFlightMs + allowanceMs,
    );
    if (gotThrough || during.some(isUnfencedReport)) return false;
    const rejection = term.find(({ fencedBy }) => fencedBy !== undefined);
    if (rejection && last.event.atMs > rejection.event.atMs + inFlightMs + allowanceMs)
      return false;
    const wake = events.findLast((e) => e.copy === copy && e.kind === "woken" && e.atMs <= toMs);
    const dueMs =
      rejection === undefined
        ? Math.max(last.event.atMs, wake?.atMs ?? 0) + maxIntervalsToStop * findUsualInterval(term)
        : rejection.event.atMs + continuousWorkMs;
    return toMs <= dueMs + allowanceMs;
  });
}

/** Lists the writes in time order, and repeats the decision that LAB_WORK made about each. */
function listWrites(events: readonly CopyEvent[]): readonly Write[] {
  const writes: Write[] = [];
  let newest = { token: Number.NEGATIVE_INFINITY, copy: "" };
  for (const event of sortEvents(events.filter((one) => "token" in one))) {
    if (event.kind !== "seen" || event.token === undefined) continue;
    const { token, copy } = event;
    if (token > newest.token) newest = { token, copy };
    writes.push({ event, token, fencedBy: token < newest.token ? newest.copy : undefined });
  }
  return writes;
}

/** A poll of `--http` or `--key` has no token either, but it is not a write. */
function isUnfencedReport(event: CopyEvent): boolean {
  return event.kind === "seen" && event.token === undefined && event.etcd !== undefined;
}

/** Returns the median time between two writes, which a freeze does not distort. */
function findUsualInterval(writes: readonly Write[]): number {
  const times = writes.map(({ event }) => event.atMs);
  const intervals = times.slice(1).map((atMs, index) => atMs - (times[index] ?? atMs));
  return intervals.toSorted((a, b) => a - b)[Math.floor((intervals.length - 1) / 2)] ?? 0;
}
