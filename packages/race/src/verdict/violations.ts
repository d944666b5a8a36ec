import { type CopyEvent, sortEvents } from "../model/copy-event.ts";
import { type Lag, lagAllowanceMs } from "./lag.ts";
import {
  findDuplicateRuns,
  findInterleavings,
  findTermStarts,
  listWorkSignals,
} from "./periodic-jobs.ts";
import {
  type CopySpan,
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
   * - `none`: no copy worked, although `copies` were running and could reach etcd.
   * - `oldToken`: a copy worked with a stale fencing token.
   * - `duplicate`: several copies reported the same run of a job.
   */
  readonly kind: "two" | "none" | "oldToken" | "duplicate";
  /** The copies involved. For `two` and `duplicate`, they are in the order in which they started working. */
  readonly copies: readonly string[];
  /** For `duplicate`, the name of the run. */
  readonly job?: string;
}

/** Thresholds for `findViolations`. */
export interface ViolationLimits {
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

/** Returns all violations up to `nowMs`, in time order. */
export function findViolations(
  events: readonly CopyEvent[],
  nowMs: number,
  { longestGapMs, lags = [] }: ViolationLimits,
): readonly Violation[] {
  const signals = listWorkSignals(events);
  const workSpans = findWorkSpans(events, nowMs, findTermStarts(signals));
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
    ...withKind("none", idleSpans.filter(lastsAtLeast(longestGapMs))),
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
