/**
 * Describes the expectations that a real run missed, each with how often the simulation missed it
 * too. That explains how a run can miss one and still agree with its prediction.
 */
export function explainUnmet(
  results: readonly { readonly expectation: string; readonly problem?: string | undefined }[],
  simulatedCounts: ReadonlyMap<string, number> | undefined,
  { verdict, runs }: { readonly verdict: string; readonly runs: number },
): readonly string[] {
  return results.flatMap(({ expectation, problem }) => {
    if (problem === undefined) return [];
    const count = simulatedCounts?.get(expectation) ?? 0;
    const head = `The real run missed an expectation: ${expectation}: ${problem}.`;
    if (count > 0)
      return `${head} That was predicted: ${count} of ${runs} simulated runs miss it too.`;
    const reason =
      verdict === "pass"
        ? " The runs still agree, because the comparison allows a margin on times, and does not include expectations. Run without --compare to judge those."
        : "";
    return `${head} No simulated run misses it.${reason}`;
  });
}
