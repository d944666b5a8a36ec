import { formatSeconds } from "@leaderlab/clock";
import type { InvariantChecks, RunVerdict } from "@leaderlab/cluster-core";
import { pluralize } from "@leaderlab/text";

/** The exit code of each verdict. */
export const verdictCodes = { pass: 0, fail: 1, inconclusive: 2 } as const satisfies Record<
  RunVerdict,
  number
>;

/** Summarizes the faults of a run, such as `9 faults, each seen to take effect`. */
export function formatFaultEvidence(total: number, effective: number): string {
  if (total === 0) return "no faults";
  const quantifier = effective < total ? `${effective} ` : total === 1 ? "" : "each ";
  return `${pluralize(total, "fault")}, ${quantifier}seen to take effect`;
}

/** Summarizes which invariants a run exercised. */
export function formatInvariantEvidence(checks: InvariantChecks): string {
  return pluralize(Object.keys(checks).length, "invariant");
}

/** Returns the lines that explain an inconclusive verdict. */
export function formatMissing(missing: readonly string[]): readonly string[] {
  return ["Inconclusive:", ...missing.map((reason) => `  ${reason}`)];
}

/**
 * Returns a line that reports split brain, so that invariants that hold do not read as safety.
 * Infinity means that it has not ended. Returns no lines for 0.
 */
export function formatSplitBrain(longestMs: number, mostNodes?: number): readonly string[] {
  if (longestMs === 0) return [];
  const nodes = mostNodes === 2 ? "two" : "two or more";
  const peak = (mostNodes ?? 0) > 2 ? `, and at one point ${mostNodes} did` : "";
  const what = Number.isFinite(longestMs)
    ? `served at once for ${formatSeconds(longestMs, longestMs < 100 ? 3 : 1)}`
    : "still serve at once";
  return [
    `Split brain: ${nodes} nodes ${what}${peak}. Real lnd allows that, so it breaks no invariant.`,
  ];
}
