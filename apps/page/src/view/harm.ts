import { measureService, type TimelineEvent } from "@leaderlab/cluster-core/state";
import { seconds } from "@leaderlab/lnd-timing";
import { formatDuration } from "./format-time.ts";

/** The duration of downtime or split brain. */
export interface HarmFigure {
  readonly ms: number;
  /** `lower` if it had not ended when its run did, and `upper` for a calculated worst case. */
  readonly bound?: "lower" | "upper";
  /** Whether it adds up several periods. */
  readonly isSum?: boolean;
}

/** The downtime and split brain of one run or setting. */
export interface Harm {
  readonly downtime: HarmFigure;
  readonly splitBrain: HarmFigure;
  /** Whether no client asked for invoices, so that the downtime is the time without a leader. */
  readonly lacksClient?: boolean;
  /** Whether the fence refused the old leader's writes during a split brain. */
  readonly isFenced?: boolean;
}

interface Period {
  readonly fromMs: number;
  /** Undefined if the period has not ended. */
  readonly toMs: number | undefined;
}

/**
 * Measures the total downtime and split brain of a run that is known up to `endMs`.
 * Periods that ended before `sinceMs` are left out.
 */
export function measureHarm(
  timeline: readonly TimelineEvent[],
  endMs: number,
  { sinceMs = 0, isFenced = false } = {},
): Harm {
  const events = timeline.filter(({ atMs }) => atMs <= endMs);
  const addUp = (all: readonly Period[]): HarmFigure => {
    const periods = all.filter(({ toMs = endMs }) => toMs >= sinceMs);
    return {
      ms: periods.reduce((sum, { fromMs, toMs = endMs }) => sum + toMs - fromMs, 0),
      isSum: periods.length > 1,
      ...(periods.some(({ toMs }) => toMs === undefined) && { bound: "lower" }),
    };
  };
  const { outages, hasServed } = measureService(events);
  const lacksClient = !hasServed && outages.length === 0;
  return {
    downtime: addUp(lacksClient ? listWindows(events, "noLeader") : outages),
    splitBrain: addUp(listWindows(events, "overlap")),
    lacksClient,
    isFenced,
  };
}

/** Returns the periods with several leaders, or with none. */
export function listWindows(
  events: readonly TimelineEvent[],
  window: "overlap" | "noLeader",
): readonly Period[] {
  const changes = events.filter((event) => "window" in event && event.window === window);
  return changes.flatMap(({ kind, atMs }, index) =>
    kind === "windowOpened" ? { fromMs: atMs, toMs: changes[index + 1]?.atMs } : [],
  );
}

/** Relative differences below this are treated as noise, for example from the timing of a probe. */
const tolerance = 0.05;

/** Compares two durations. A lower bound never counts as the shorter one. */
export function compareFigures(before: HarmFigure, after: HarmFigure): "better" | "worse" | "same" {
  const isShorter = (a: HarmFigure, b: HarmFigure) =>
    a.bound !== "lower" && a.ms < b.ms * (1 - tolerance);
  if (isShorter(after, before)) return "better";
  return isShorter(before, after) ? "worse" : "same";
}

/** Formats a figure: `59.0 s`, `at least 42.0 s`, `up to 93.5 s`, `none` or `forever`. */
export function formatFigure({ ms, bound, isSum }: HarmFigure): string {
  const measured = formatDuration(ms) + (isSum ? " in all" : "");
  if (bound === "lower") return `at least ${measured}`;
  if (ms === 0) return "none";
  if (!Number.isFinite(ms)) return "forever";
  return bound === "upper" ? `up to ${seconds(ms)}` : measured;
}
