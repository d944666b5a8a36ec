/** The result of a run. `inconclusive` means that nothing failed, but a pass would prove nothing. */
export type RunVerdict = "pass" | "fail" | "inconclusive";

/** Applies the rule for every verdict: a failure always counts, and a pass needs evidence. */
export function decideVerdict(hasFailed: boolean, missing: readonly string[]): RunVerdict {
  if (hasFailed) return "fail";
  return missing.length > 0 ? "inconclusive" : "pass";
}
