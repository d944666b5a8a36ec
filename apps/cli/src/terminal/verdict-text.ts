import type { InvariantChecks, RunVerdict } from "@leaderlab/cluster";

/** The exit code of each verdict. */
export const verdictCodes = { pass: 0, fail: 1, inconclusive: 2 } as const satisfies Record<
  RunVerdict,
  number
>;

/** Formats a count with its noun, such as `1 fault` or `2 faults`. */
export function formatCount(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}

/** Summarizes the faults of a run, such as `9 faults, each seen to take effect`. */
export function formatFaultEvidence(total: number, effective: number): string {
  if (total === 0) return "no faults";
  const quantifier = effective < total ? `${effective} ` : total === 1 ? "" : "each ";
  return `${formatCount(total, "fault")}, ${quantifier}seen to take effect`;
}

/** Summarizes which invariants a run exercised. */
export function formatInvariantEvidence(checks: InvariantChecks): string {
  return formatCount(Object.keys(checks).length, "invariant");
}

/** Returns the lines that explain an inconclusive verdict. */
export function formatMissing(missing: readonly string[]): readonly string[] {
  return ["Inconclusive:", ...missing.map((reason) => `  ${reason}`)];
}
