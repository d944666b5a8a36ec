/** The result of a run. `inconclusive` means that nothing failed, but a pass would prove nothing. */
export type RunVerdict = "pass" | "fail" | "inconclusive";

/**
 * Returns `fail` if anything failed, `inconclusive` if evidence is missing, and `pass` otherwise.
 */
export function decideVerdict(hasFailed: boolean, missing: readonly string[]): RunVerdict {
  if (hasFailed) return "fail";
  return missing.length > 0 ? "inconclusive" : "pass";
}
