import { compareSteps, type Step } from "../recording.ts";
import { checkpointTitle } from "./define-sequence.ts";

export interface SequenceResult {
  /** How many steps could be compared. */
  readonly comparedCount: number;
  /** The differences of each compared step that has any, by ID. */
  readonly differing: ReadonlyMap<string, readonly string[]>;
  /** How many steps were left out because the real runs disagree on them. */
  readonly unstableCount: number;
  /** The step at which the runs parted, so that it and later steps can't be compared. */
  readonly partedAt: string | undefined;
}

const isCheckpoint = ({ id }: Step) => id.endsWith(checkpointTitle);

/** Returns the index of the first step with another call or other balances, or the length. */
function findParting(real: readonly Step[], other: readonly Step[]): number {
  const differing = compareSteps(real.filter(isCheckpoint), other);
  const index = real.findIndex(
    ({ id, node }, at) => id !== other[at]?.id || node !== other[at]?.node || differing.has(id),
  );
  return index < 0 ? real.length : index;
}

/** Compares leaderlab's run with a real one, except where a `control` run on real lnd differs too. */
export function compareSequence(
  real: readonly Step[],
  ours: readonly Step[],
  control = real,
): SequenceResult {
  const end = Math.min(findParting(real, ours), findParting(real, control));
  const comparable = real.slice(0, end).filter((step) => !isCheckpoint(step));
  const unstable = compareSteps(comparable, control);
  const stable = comparable.filter(({ id }) => !unstable.has(id));
  return {
    comparedCount: stable.length,
    differing: compareSteps(stable, ours),
    unstableCount: unstable.size,
    partedAt: (real[end] ?? ours[end])?.id,
  };
}

/** Describes how many of the results' steps are equal. */
export function describeShare(results: readonly SequenceResult[]): string {
  const sum = (count: (result: SequenceResult) => number) =>
    results.reduce((total, result) => total + count(result), 0);
  const compared = sum(({ comparedCount }) => comparedCount);
  const equal = compared - sum(({ differing }) => differing.size);
  const unstable = sum(({ unstableCount }) => unstableCount);
  const share = compared > 0 ? ` (${((100 * equal) / compared).toFixed(1)} %)` : "";
  const leftOut = unstable > 0 ? `, without ${unstable} in which real lnd differs from itself` : "";
  return `${equal} of ${compared} steps are equal${share}${leftOut}`;
}
