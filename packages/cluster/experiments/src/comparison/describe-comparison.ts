import { formatSeconds } from "@leaderlab/clock";
import { type ComparedFact, type TimeRange, tolerance } from "./compare-fact.ts";
import type { Comparison } from "./compare-runs.ts";
import { isCallFact } from "./list-calls.ts";
import { absent, type FactValue } from "./observe-run.ts";

/** One row of the table of facts, as text. */
export interface FactRow {
  readonly fact: ComparedFact;
  readonly predicted: string;
  readonly real: string;
}

const maxCallRows = 6;
const notMeasured = "not measured";

/** States the measuring tolerance. */
export const toleranceNote = `A time may miss its predicted range by ${100 * tolerance.share} %. That margin is at least ${formatSeconds(tolerance.minMs)}, and at most ${formatSeconds(tolerance.maxMs)}.`;

/** Formats the time of a moment, such as `+64.0 s`. */
export function formatMoment(value: FactValue | null): string {
  if (typeof value === "number") return `+${formatSeconds(value, 1)}`;
  return value === null ? notMeasured : "never";
}

function formatRange([minMs, maxMs]: TimeRange, separator: string): string {
  const [min, max] = [minMs, maxMs].map((ms) => (ms / 1000).toFixed(1));
  return min === max ? `${min} s` : `${min}${separator}${max} s`;
}

/** Formats everything that the simulated runs showed for a moment, such as `+63.0 to 65.3 s`. */
export function formatMomentRange({ predicted }: ComparedFact, separator = " to "): string {
  return predicted
    .map((outcome) =>
      typeof outcome === "string" ? "never" : `+${formatRange(outcome, separator)}`,
    )
    .join(" or ");
}

/**
 * Returns the rows of the table of facts. If only moments differ, the first of them gets a row, so
 * that a failed comparison always shows a difference. `separator` goes between a range's bounds.
 */
export function listFactRows(
  { facts, moments }: Comparison,
  separator: string,
): readonly FactRow[] {
  const rows = mergeAgreeingCalls(facts).map((fact) => ({
    fact,
    predicted:
      fact.predicted
        .map((outcome) => (typeof outcome === "string" ? outcome : formatRange(outcome, separator)))
        .join(" or ") || notMeasured,
    real: typeof fact.real === "number" ? formatSeconds(fact.real, 1) : (fact.real ?? notMeasured),
  }));
  const moment = facts.some(isDifferent) ? undefined : moments.find(isDifferent);
  if (moment === undefined) return rows;
  const predicted = formatMomentRange(moment, separator);
  return [...rows, { fact: moment, predicted, real: formatMoment(moment.real) }];
}

/** Replaces the calls that agree with one fact, if there are many. */
function mergeAgreeingCalls(facts: readonly ComparedFact[]): readonly ComparedFact[] {
  const isMerged = ({ name, verdict }: ComparedFact) => verdict === "agrees" && isCallFact(name);
  if (facts.filter(isMerged).length <= maxCallRows) return facts;
  const others = facts.filter((fact) => !isMerged(fact));
  const name = others.some((fact) => isCallFact(fact.name)) ? "other calls" : "all calls";
  const value = `${facts.length - others.length} results`;
  return [
    ...others,
    { name, predicted: [value], typical: value, real: "as predicted", verdict: "agrees" },
  ];
}

/** Returns true if the real value is outside the prediction. */
export function isDifferent({ verdict }: ComparedFact): boolean {
  return verdict === "differs";
}

/** Describes the earliest difference, or returns undefined if the runs agree. */
export function describeFirstDifference(comparison: Comparison): string | undefined {
  const moment = comparison.moments.find(isDifferent);
  if (moment !== undefined) return describeMoment(moment);
  const row = listFactRows(comparison, " to ").find(({ fact }) => isDifferent(fact));
  return row && `${row.fact.name}: ${row.real}, not ${row.predicted}.`;
}

function describeMoment(moment: ComparedFact): string {
  const { name, typical, real } = moment;
  if (real === absent)
    return `the prediction that ${name} at ${formatMoment(typical)} did not come true.`;
  if (moment.predicted.every((outcome) => outcome === absent))
    return `${name} at ${formatMoment(real)}, which no simulated run showed.`;
  const predicted = typical === absent ? formatMomentRange(moment) : formatMoment(typical);
  return `${name} at ${formatMoment(real)}, not ${predicted}.`;
}

/** States the verdict in one sentence. */
export function summarizeComparison(comparison: Comparison): string {
  const facts = listFactRows(comparison, "")
    .map(({ fact }) => fact)
    .filter(({ verdict }) => verdict !== "unmeasured");
  return {
    pass: `Real lnd agrees on all ${facts.length} facts.`,
    fail: `Real lnd differs on ${facts.filter(isDifferent).length} of ${facts.length} facts.`,
    inconclusive: "The comparison is inconclusive.",
  }[comparison.verdict];
}
