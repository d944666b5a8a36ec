import { absent, type FactValue } from "./observe-run.ts";

/** The smallest and the largest of a group of times, in milliseconds. */
export type TimeRange = readonly [minMs: number, maxMs: number];

/** A fact or a moment, as predicted and as measured. */
export interface ComparedFact {
  readonly name: string;
  /** Every outcome of the simulated runs. Times that are far apart form separate ranges. */
  readonly predicted: readonly (TimeRange | string)[];
  /** The value in the simulated run that the report contains. */
  readonly typical: FactValue;
  /** Null if the real run could not measure it. */
  readonly real: FactValue | null;
  readonly verdict: "agrees" | "differs" | "unmeasured";
}

/**
 * How far outside a predicted range a real time may be. The minimum covers the polling of lnd's
 * state and the scheduling of processes. The share covers costs that add up, such as the round
 * trips of a slow start.
 */
export const tolerance = { minMs: 1500, share: 0.05, maxMs: 10_000 } as const;

/** Ranges are split at a gap that is longer than this and than a quarter of their total width. */
const minGapMs = 10_000;

/** Compares a real value with the values of all simulated runs. */
export function compareFact(
  name: string,
  values: readonly FactValue[],
  typical: FactValue,
  real: FactValue | null,
): ComparedFact {
  const times = values.filter((value) => typeof value === "number");
  const texts = [...new Set(values.filter((value) => typeof value === "string"))].sort();
  const predicted = [...groupTimes(times), ...texts];
  if (real === null) return { name, predicted, typical, real, verdict: "unmeasured" };
  const agrees = predicted.some((outcome) =>
    typeof outcome === "string" || typeof real === "string"
      ? outcome === real
      : isWithinTolerance(real, outcome),
  );
  return { name, predicted, typical, real, verdict: agrees ? "agrees" : "differs" };
}

/**
 * A race can give a fact two distant outcomes, such as a shutdown of 35 s or of 65 s. One range
 * would accept 50 s, which no simulated run showed.
 */
function groupTimes(times: readonly number[]): readonly TimeRange[] {
  const sorted = times.toSorted((a, b) => a - b);
  const maxGapMs = Math.max(minGapMs, ((sorted.at(-1) ?? 0) - (sorted[0] ?? 0)) / 4);
  const ranges: [number, number][] = [];
  for (const ms of sorted) {
    const last = ranges.at(-1);
    if (last !== undefined && ms - last[1] <= maxGapMs) last[1] = ms;
    else ranges.push([ms, ms]);
  }
  return ranges;
}

function isWithinTolerance(ms: number, [minMs, maxMs]: TimeRange): boolean {
  const margin = (boundMs: number) =>
    Math.min(tolerance.maxMs, Math.max(tolerance.minMs, tolerance.share * boundMs));
  return ms >= minMs - margin(minMs) && ms <= maxMs + margin(maxMs);
}

/**
 * Returns how far the real time is above (positive) or below (negative) the nearest predicted
 * range. Returns undefined unless both sides have a time.
 */
export function distanceFromRange({ predicted, real }: ComparedFact): number | undefined {
  if (typeof real !== "number") return undefined;
  return predicted
    .filter((outcome) => typeof outcome !== "string")
    .map(([minMs, maxMs]) => real - Math.min(maxMs, Math.max(minMs, real)))
    .sort((a, b) => Math.abs(a) - Math.abs(b))[0];
}

/** Returns when a moment first occurred in either of the two runs that the report contains. */
export function earliestTime({ typical, real }: ComparedFact): number {
  const times = [typical, real ?? absent].filter((value) => typeof value === "number");
  return Math.min(...times);
}
