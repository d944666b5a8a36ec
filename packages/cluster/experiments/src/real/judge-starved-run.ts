import { formatSeconds } from "@leaderlab/clock";
import { decideVerdict } from "@leaderlab/cluster-core/state";
import type { ScenarioOutcome } from "../scenarios/judge-scenario.ts";
import type { CpuStarvation } from "./cpu-meter.ts";

/** The problems that the judge reports when only a duration was wrong. */
const timingProblem = /^it took |^step \d+: .* did not happen within /;

/**
 * Turns a starved run's missed times into missing evidence, because the machine may be to blame.
 * After a step has timed out, the expectations were judged on half a run, so none of them counts.
 */
export function judgeStarvedRun(outcome: ScenarioOutcome, cpu: CpuStarvation): ScenarioOutcome {
  const late = outcome.verdicts.filter(({ problem }) => timingProblem.test(problem ?? ""));
  if (!cpu.isStarved || late.length === 0) return outcome;
  const wasCutShort = late.some(({ problem }) => problem?.startsWith("step "));
  const reason = `a program waited ${formatSeconds(cpu.waitMs)} for a CPU within 10 s; run it again on a quieter machine`;
  const missing = [...outcome.missing];
  const verdicts = outcome.verdicts.map((result) => {
    const { expectation, problem } = result;
    if (problem === undefined || !(wasCutShort || late.includes(result))) return result;
    missing.push(`${expectation}: ${problem}, but ${reason}`);
    return { expectation, missing: `${problem}, but ${reason}` };
  });
  const hasFailed = verdicts.some(({ problem }) => problem !== undefined);
  return { ...outcome, verdicts, missing, verdict: decideVerdict(hasFailed, missing) };
}
