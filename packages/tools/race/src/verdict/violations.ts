import { type CopyEvent, sortEvents } from "../model/copy-event.ts";
import { findFencedCopy, separateFencedWrites } from "./fencing.ts";
import { findCoveringPeriod, findGracePeriods } from "./grace-periods.ts";
import { idleAllowanceMs, type Lag, lagAllowanceMs } from "./lag.ts";
import {
  findDuplicateRuns,
  findInterleavings,
  findTermStarts,
  listWorkSignals,
  type WorkSignal,
} from "./periodic-jobs.ts";
import {
  type CopySpan,
  continuousWorkMs,
  findEligibleSpans,
  findGaps,
  findWorkSpans,
  mergeSpans,
  type Span,
  wakeGraceMs,
} from "./spans.ts";

/** A violation of the rule that exactly one copy works at a time. */
export interface Violation extends Span {
  /**
   * - `two`: several copies worked at once, or took turns without a handover (split brain).
   * - `none`: no copy worked, although `copies` were running and could reach the server.
   * - `oldToken`: a copy worked with a stale fencing token. This is accepted if it gave up at the first rejection.
   * - `duplicate`: several copies reported the same run of a job.
   * - `afterFreeze`: a copy worked next to its successor after a freeze, but stopped within the TTL.
   * - `afterLockLoss`: the same after its lock was taken away without notice. This is always accepted.
   */
  readonly kind: "two" | "none" | "oldToken" | "duplicate" | "afterFreeze" | "afterLockLoss";
  /** The copies involved. For `two` and `duplicate`, they are in the order in which they started working. */
  readonly copies: readonly string[];
  /** For `duplicate`, the name of the run. */
  readonly job?: string;
}

/** Which overlaps are told apart from a split brain. */
export interface Tolerances {
  /** How long a copy may take to notice that it has lost its lock. Default: every overlap is a split brain. */
  readonly ttlMs?: number | undefined;
  /** Whether `afterFreeze` is accepted. Default: false. */
  readonly allowFreezeOverlap?: boolean | undefined;
}

/** Thresholds for `findViolations`. */
export interface ViolationLimits extends Tolerances {
  /** Whether the race is still running, so that an overlap within its grace period cannot be judged yet. */
  readonly isLive?: boolean;
  /** How long all copies may be idle while one could work. */
  readonly longestGapMs: number;
  /** Measured lag, which raises the thresholds. Default: none. */
  readonly lags?: readonly Lag[];
}

/** Shorter overlaps are ignored. During a handover two copies print almost together, and their pipes can be read in either order. */
export const minOverlapMs = 50;

/** A single stale token is a violation, unless the lag allowance exceeds this. */
const maxStaleTokenAllowanceMs = 300;

type Overlap = Pick<Violation, "fromMs" | "toMs" | "copies">;

/** The findings of a race, in time order. */
export interface Findings {
  readonly violations: readonly Violation[];
  /** The overlaps that do not fail the race. */
  readonly accepted: readonly Violation[];
}

/** Returns all violations up to `nowMs`, in time order. */
export function findViolations(
  events: readonly CopyEvent[],
  nowMs: number,
  limits: ViolationLimits,
): readonly Violation[] {
  return classifyFindings(events, nowMs, limits).violations;
}

/** Finds everything that breaks the rule up to `nowMs`, and sorts out the overlaps that are accepted. */
export function classifyFindings(
  allEvents: readonly CopyEvent[],
  nowMs: number,
  limits: ViolationLimits,
): Findings {
  const { lags = [], allowFreezeOverlap = false, isLive = false } = limits;
  const { events, rejections } = separateFencedWrites(allEvents, limits);
  const signals = listWorkSignals(events);
  const workSpans = findWorkSpans(events, nowMs, findTermStarts(signals));
  const periods = findGracePeriods(events, limits.ttlMs);
  const violations: Violation[] = [];
  const accepted: Violation[] = [];
  for (const found of findBreaches({ events, signals, workSpans }, nowMs, limits)) {
    const fenced = found.kind === "two" ? findFencedCopy(found, allEvents, limits) : undefined;
    if (fenced !== undefined) {
      accepted.push({ ...found, kind: "oldToken", copies: putFirst(fenced, found.copies) });
      continue;
    }
    const period = found.kind === "none" ? undefined : findCoveringPeriod(found, periods, lags);
    if (period === undefined) {
      violations.push(found);
      continue;
    }
    const { copy, kind } = period;
    const excused = { ...found, kind, copies: putFirst(copy, found.copies) };
    const stopMs =
      workSpans.find((span) => span.copy === copy && span.toMs >= found.toMs)?.toMs ?? found.toMs;
    const mayContinue = stopMs >= nowMs - continuousWorkMs;
    // The overlap can also have ended because the successor stopped.
    if (kind === "afterFreeze" && stopMs > period.toMs + lagAllowanceMs(period, lags))
      violations.push(found);
    else if (kind === "afterLockLoss" || allowFreezeOverlap) {
      // A stale token is the same overlap, seen by the database.
      if (found.kind !== "oldToken") accepted.push(excused);
    } else if (found.kind !== "two") violations.push(found);
    else if (!mayContinue) violations.push(excused);
    else if (!isLive) violations.push(found);
  }
  for (const rejection of rejections) {
    const isListed = ({ copies, fromMs, toMs }: Violation) =>
      copies[0] === rejection.copies[0] && fromMs <= rejection.toMs && toMs >= rejection.fromMs;
    if (!accepted.some(isListed)) accepted.push({ ...rejection, kind: "oldToken" });
  }
  return { violations, accepted: accepted.toSorted((a, b) => a.fromMs - b.fromMs) };
}

/** In a finding, the copy that should have stopped comes first. */
function putFirst(copy: string, copies: readonly string[]): readonly string[] {
  return [copy, ...copies.filter((other) => other !== copy)];
}

interface WorkHistory {
  readonly events: readonly CopyEvent[];
  readonly signals: readonly WorkSignal[];
  readonly workSpans: readonly CopySpan[];
}

function findBreaches(
  { events, signals, workSpans }: WorkHistory,
  nowMs: number,
  { longestGapMs, lags = [] }: ViolationLimits,
): readonly Violation[] {
  const lastsAtLeast = (minMs: number) => (span: Span) =>
    span.toMs - span.fromMs >= minMs + lagAllowanceMs(span, lags);
  const overlaps = findOverlaps(workSpans).filter(lastsAtLeast(minOverlapMs));
  const interleavings = findInterleavings(signals).filter(
    (found) => found.marginMs >= minOverlapMs + lagAllowanceMs(found, lags),
  );
  const idleSpans = findIdleTime(
    findGaps(workSpans, nowMs),
    findEligibleSpans(events, nowMs),
    longestGapMs,
  );
  const withKind = (kind: Violation["kind"], found: readonly Overlap[]) =>
    found.map((overlap) => ({ ...overlap, kind }));
  return [
    ...withKind("duplicate", findDuplicateRuns(events)),
    ...withKind("two", mergeOverlaps([...overlaps, ...interleavings])),
    ...withKind(
      "none",
      idleSpans.filter(
        (span) => span.toMs - span.fromMs >= longestGapMs + idleAllowanceMs(span, lags),
      ),
    ),
    ...withKind(
      "oldToken",
      findStaleTokens(events).filter(lastsAtLeast(-maxStaleTokenAllowanceMs)),
    ),
  ].toSorted((a, b) => a.fromMs - b.fromMs);
}

function findOverlaps(workSpans: readonly CopySpan[]): readonly Overlap[] {
  const overlaps: Overlap[] = [];
  let openSpans: readonly CopySpan[] = [];
  for (const span of workSpans.toSorted((a, b) => a.fromMs - b.fromMs)) {
    openSpans = openSpans.filter(({ toMs }) => toMs > span.fromMs);
    for (const earlier of openSpans) {
      const toMs = Math.min(earlier.toMs, span.toMs);
      if (toMs - span.fromMs < minOverlapMs) continue;
      overlaps.push({ fromMs: span.fromMs, toMs, copies: [earlier.copy, span.copy] });
    }
    openSpans = [...openSpans, span];
  }
  return mergeOverlaps(overlaps);
}

function mergeOverlaps(overlaps: readonly Overlap[]): readonly Overlap[] {
  return mergeSpans(overlaps).map((span) => {
    const parts = overlaps.filter(({ fromMs }) => fromMs >= span.fromMs && fromMs <= span.toMs);
    return { ...span, copies: [...new Set(parts.flatMap(({ copies }) => copies))] };
  });
}

/**
 * Finds the periods in which no copy worked although one could have. A single copy must be eligible
 * for more than `maxMs` without a break, because each fault interrupts that copy's campaign.
 */
function findIdleTime(
  gaps: readonly Span[],
  eligibleSpans: readonly CopySpan[],
  maxMs: number,
): readonly Overlap[] {
  return gaps.flatMap((gap) =>
    mergeOverlaps(
      eligibleSpans.flatMap((span) => {
        const fromMs = Math.max(span.fromMs, gap.fromMs);
        const toMs = Math.min(span.toMs, gap.toMs);
        return toMs - fromMs > maxMs ? { fromMs, toMs, copies: [span.copy] } : [];
      }),
    ),
  );
}

function findStaleTokens(events: readonly CopyEvent[]): readonly Overlap[] {
  const graceEndMs = new Map<string, number>();
  const found = new Map<string, Overlap>();
  let newest: { token: number; atMs: number; copy: string } | undefined;
  for (const event of sortEvents(events)) {
    const { copy, atMs } = event;
    if (event.kind === "woken") graceEndMs.set(copy, atMs + wakeGraceMs);
    if (event.kind !== "seen" || event.token === undefined) continue;
    const { token } = event;
    if (newest === undefined || token > newest.token) newest = { token, atMs, copy };
    const wasInFlight = atMs - newest.atMs < minOverlapMs || atMs < (graceEndMs.get(copy) ?? atMs);
    if (token === newest.token || wasInFlight) continue;
    const key = `${copy} ${token}`;
    const fromMs = found.get(key)?.fromMs ?? atMs;
    found.set(key, { fromMs, toMs: atMs, copies: [copy, newest.copy] });
  }
  return [...found.values()];
}
