import { type CopyEvent, sortEvents } from "../model/copy-event.ts";

/** An interval, in milliseconds since the start of the race. */
export interface Span {
  readonly fromMs: number;
  readonly toMs: number;
}

/** An interval that belongs to one copy. */
export interface CopySpan extends Span {
  readonly copy: string;
}

/** The time that a copy gets after SIGCONT to notice that its lease has expired. */
export const wakeGraceMs = 300;

/** A copy that is seen working twice within this time is assumed to have worked in between. */
export const continuousWorkMs = 1000;

/**
 * Returns the intervals in which each copy worked. A frozen copy does not count as working until its grace period is
 * over. An event in `termStarts` is never joined to the copy's previous report.
 */
export function findWorkSpans(
  events: readonly CopyEvent[],
  nowMs: number,
  termStarts: ReadonlySet<CopyEvent> = new Set(),
): readonly CopySpan[] {
  return mapCopies(events, (copyEvents) => findCopyWorkSpans(copyEvents, nowMs, termStarts));
}

/** Returns the intervals in which each copy could have worked: it was running, not frozen, and able to get the lock. */
export function findEligibleSpans(
  events: readonly CopyEvent[],
  nowMs: number,
): readonly CopySpan[] {
  return mapCopies(events, (copyEvents) => findCopyEligibleSpans(copyEvents, nowMs));
}

/** Merges spans that overlap or touch, and sorts the result. */
export function mergeSpans(spans: readonly Span[]): readonly Span[] {
  const merged: Span[] = [];
  for (const { fromMs, toMs } of spans.toSorted((a, b) => a.fromMs - b.fromMs)) {
    const last = merged.at(-1);
    if (last === undefined || fromMs > last.toMs) merged.push({ fromMs, toMs });
    else merged[merged.length - 1] = { fromMs: last.fromMs, toMs: Math.max(last.toMs, toMs) };
  }
  return merged;
}

/** Returns the gap after each of these spans. The last gap ends at `nowMs`. */
export function findGaps(spans: readonly Span[], nowMs: number): readonly Span[] {
  return mergeSpans(spans).map(({ toMs }, index, merged) => ({
    fromMs: toMs,
    toMs: merged[index + 1]?.fromMs ?? nowMs,
  }));
}

function mapCopies(
  events: readonly CopyEvent[],
  findSpans: (copyEvents: readonly CopyEvent[]) => readonly Span[],
): readonly CopySpan[] {
  return [...Map.groupBy(sortEvents(events), ({ copy }) => copy)].flatMap(([copy, copyEvents]) =>
    findSpans(copyEvents).map((span) => ({ ...span, copy })),
  );
}

function findCopyWorkSpans(
  events: readonly CopyEvent[],
  nowMs: number,
  termStarts: ReadonlySet<CopyEvent>,
): readonly Span[] {
  const spans: Span[] = [];
  let claimsToWork = false;
  let sinceMs: number | undefined;
  let lastSeenMs = Number.NEGATIVE_INFINITY;
  // Work before this time does not count. It is infinite while the copy is frozen.
  let graceEndMs = Number.NEGATIVE_INFINITY;
  const closeSpan = (toMs: number) => {
    if (sinceMs !== undefined && toMs >= sinceMs) spans.push({ fromMs: sinceMs, toMs });
    sinceMs = undefined;
    lastSeenMs = Number.NEGATIVE_INFINITY;
  };
  for (const event of events) {
    const { kind, atMs } = event;
    if (kind === "begins") {
      claimsToWork = true;
      sinceMs ??= Math.max(atMs, graceEndMs);
    } else if (kind === "rests" || kind === "ended") {
      closeSpan(atMs);
      claimsToWork = false;
      if (kind === "ended") graceEndMs = atMs;
    } else if (kind === "frozen") {
      closeSpan(atMs);
      graceEndMs = Number.POSITIVE_INFINITY;
    } else if (kind === "woken") {
      graceEndMs = atMs + wakeGraceMs;
      if (claimsToWork) sinceMs = graceEndMs;
    } else if (kind === "seen" && atMs >= graceEndMs) {
      const continues = atMs - lastSeenMs <= continuousWorkMs && !termStarts.has(event);
      spans.push({ fromMs: continues ? lastSeenMs : atMs, toMs: atMs });
      lastSeenMs = atMs;
    }
  }
  closeSpan(nowMs);
  return mergeSpans(spans);
}

function findCopyEligibleSpans(events: readonly CopyEvent[], nowMs: number): readonly Span[] {
  const spans: Span[] = [];
  let isAwake = false;
  // A partition and an etcd restart can overlap.
  let isolations = 0;
  let sinceMs: number | undefined;
  for (const { kind, atMs } of events) {
    if (kind === "started" || kind === "woken") isAwake = true;
    if (kind === "ended" || kind === "frozen") isAwake = false;
    if (kind === "isolated" || kind === "blocked") isolations += 1;
    if (kind === "connected" || kind === "unblocked") isolations -= 1;
    const isEligible = isAwake && isolations === 0;
    if (!isEligible && sinceMs !== undefined) spans.push({ fromMs: sinceMs, toMs: atMs });
    sinceMs = isEligible ? (sinceMs ?? atMs) : undefined;
  }
  if (sinceMs !== undefined) spans.push({ fromMs: sinceMs, toMs: nowMs });
  return spans;
}
