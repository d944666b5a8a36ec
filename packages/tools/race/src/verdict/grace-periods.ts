// Two kinds of overlap happen even with a well-behaved lock library, and only fencing prevents them. A copy that was
// frozen may work on until its renewal times out, and so may a copy whose lock was taken away without notice.
import { type CopyEvent, sortEvents } from "../model/copy-event.ts";
import { type Lag, lagAllowanceMs } from "./lag.ts";
import { type CopySpan, continuousWorkMs, mergeSpans, type Span, wakeGraceMs } from "./spans.ts";

/** The time that a copy has to notice that it has lost the lock. */
export interface GracePeriod extends CopySpan {
  readonly kind: "afterFreeze" | "afterLockLoss";
  /** The latest start of an overlap that can be put down to the old term, rather than to a new one. */
  readonly latestStartMs: number;
}

/** Returns the grace periods of a race, which last one TTL each. */
export function findGracePeriods(
  events: readonly CopyEvent[],
  ttlMs: number | undefined,
): readonly GracePeriod[] {
  if (ttlMs === undefined) return [];
  const changes = sortEvents(events.filter(({ kind }) => kind !== "seen"));
  return [...Map.groupBy(changes, ({ copy }) => copy)].flatMap(([copy, own]) => {
    const startingAt = ({ atMs }: CopyEvent) => ({ fromMs: atMs, toMs: atMs + ttlMs });
    const losses = mergeSpans(own.filter(({ kind }) => kind === "deposed").map(startingAt));
    const wakes = own.flatMap((event, index): GracePeriod[] => {
      if (event.kind !== "woken") return [];
      const stop = own.slice(index).find(({ kind }) => kind === "rests" || kind === "ended");
      const latestStartMs = Math.min(
        event.atMs + wakeGraceMs + continuousWorkMs,
        stop?.atMs ?? Number.POSITIVE_INFINITY,
      );
      return [{ kind: "afterFreeze", copy, ...startingAt(event), latestStartMs }];
    });
    return [
      ...losses.map((span): GracePeriod => {
        return { kind: "afterLockLoss", copy, ...span, latestStartMs: span.toMs };
      }),
      ...wakes,
    ];
  });
}

/** Returns the grace period that covers an overlap of two copies, if there is one. */
export function findCoveringPeriod(
  overlap: Span & { readonly copies: readonly string[] },
  periods: readonly GracePeriod[],
  lags: readonly Lag[],
): GracePeriod | undefined {
  if (overlap.copies.length > 2) return undefined;
  return periods.find(
    (period) =>
      overlap.copies.includes(period.copy) &&
      overlap.fromMs >= period.fromMs &&
      overlap.fromMs <= period.latestStartMs &&
      overlap.toMs <= period.toMs + lagAllowanceMs(period, lags),
  );
}
