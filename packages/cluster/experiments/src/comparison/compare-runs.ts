import { decideVerdict, type RunVerdict } from "@leaderlab/cluster-core/state";
import { type ComparedFact, compareFact, earliestTime, tolerance } from "./compare-fact.ts";
import { latencySuffix } from "./list-calls.ts";
import {
  absent,
  type FactValue,
  type FinishedRun,
  type Observation,
  observeRun,
} from "./observe-run.ts";

/** What many simulated runs of a scenario showed. */
export interface Prediction {
  readonly observations: readonly Observation[];
  /** The run that is closest to the median. */
  readonly typical: FinishedRun;
  /** The number of failing runs for each expectation. */
  readonly unmetCounts?: ReadonlyMap<string, number>;
}

/** The result of comparing a real run with its prediction. */
export interface Comparison {
  readonly verdict: RunVerdict;
  /** For an inconclusive verdict, the evidence that is missing and how to obtain it. */
  readonly missing: readonly string[];
  /** The number of simulated runs. */
  readonly runs: number;
  readonly alignedAt: "fault" | "start";
  readonly facts: readonly ComparedFact[];
  /** The milestones in order of time. Their values are milliseconds after the point of alignment. */
  readonly moments: readonly ComparedFact[];
}

/**
 * Compares a real run with its prediction. `doubts` are reasons to distrust the real run, such as a
 * busy machine. They make the verdict inconclusive even if facts differ, because a stalled process
 * can cause any difference.
 */
export function compareRuns(
  prediction: Prediction,
  run: FinishedRun,
  doubts: readonly string[] = [],
): Comparison {
  const { observations } = prediction;
  const typical = observeRun(prediction.typical);
  const real = observeRun(run);
  const compareAll = (pick: (observation: Observation) => Observation["facts"]) => {
    const names = new Set([real, typical, ...observations].flatMap((one) => [...pick(one).keys()]));
    return [...names].map((name) => {
      const read = (one: Observation) =>
        pick(one).has(name) ? (pick(one).get(name) ?? null) : absent;
      const values = observations.map(read).filter((value) => value !== null);
      return compareFact(
        name,
        values,
        read(typical) ?? absent,
        values.length > 0 ? read(real) : null,
      );
    });
  };
  const facts = compareAll(({ facts }) => facts).filter(isWorthListing);
  const moments = compareAll(({ moments }) => moments)
    .filter((moment) => moment.verdict === "differs" || Number.isFinite(earliestTime(moment)))
    .sort((a, b) => earliestTime(a) - earliestTime(b) || 0);
  const missing = [...doubts, ...explainEmptyRun(run, real)];
  const differs = [...facts, ...moments].some(({ verdict }) => verdict === "differs");
  return {
    verdict: decideVerdict(differs && missing.length === 0, missing),
    missing,
    runs: observations.length,
    alignedAt: real.faultMs === undefined ? "start" : "fault",
    facts,
    moments,
  };
}

/** The final states that "final leader" already implies, unless the runs disagree about them. */
const usualStates: readonly (FactValue | null)[] = ["SERVER_ACTIVE", "WAITING_TO_START"];

function isWorthListing({ name, predicted, typical, real, verdict }: ComparedFact): boolean {
  if (verdict !== "agrees") return true;
  if (name.endsWith("final state")) return predicted.length > 1 || !usualStates.includes(real);
  if (name.includes(latencySuffix)) return typeof real === "number" && real > tolerance.minMs;
  // Something that only a few simulated runs had, and the real one did not.
  return predicted.length === 1 || typical !== absent || real !== absent;
}

/** A node that neither serves nor exits within this time is stuck, which is a result too. */
const startupMs = 10_000;

/** Returns why agreement would prove nothing, if it would. */
function explainEmptyRun(
  { endMs, events }: FinishedRun,
  { faultMs, facts, moments }: Observation,
): readonly string[] {
  const lastStartMs = events.findLast(({ kind }) => kind === "nodeStarted")?.atMs;
  if (lastStartMs === undefined)
    return ["nothing was compared, because no node was started; add a `start` step"];
  const hasResult =
    faultMs === undefined
      ? events.some(({ kind }) => kind === "exited") ||
        facts.get("most leaders") !== "0" ||
        endMs - lastStartMs > startupMs
      : moments.size > 0 || endMs - faultMs > tolerance.minMs;
  if (hasResult) return [];
  const when = faultMs === undefined ? "before any node served" : "right after its first fault";
  return [
    `nothing was compared, because the run ended ${when}; end with a wait, such as \`- after: 1m\``,
  ];
}
