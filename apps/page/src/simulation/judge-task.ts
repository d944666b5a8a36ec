import { measureService } from "@leaderlab/cluster-core/state";
import type { ExpectationResult } from "@leaderlab/experiments/scenarios";
import type { LessonExpectation, LessonScenario, Task } from "../lessons/lesson.ts";
import { formatDuration } from "../view/format-time.ts";
import type { RunHandle } from "./run-handle.ts";
import { judgeRun } from "./start-run.ts";

/**
 * Evaluates each goal of a task. The result for a missed goal has a `problem`, which describes the
 * measured value or is empty if there is none.
 */
export function judgeTask(
  { pass }: Task,
  run: RunHandle,
  scenario: LessonScenario,
): Promise<readonly ExpectationResult[]> {
  const goalResults = pass.map(async (goal) => {
    const { says, when } = "says" in goal ? goal : { says: undefined, when: [goal] };
    const results = await judgeRun(when, run, scenario);
    const expectation = says ?? results[0]?.expectation ?? "";
    const index = results.findIndex(({ problem }) => problem !== undefined);
    const failedExpectation = when[index];
    if (failedExpectation === undefined) return { expectation };
    return {
      expectation,
      problem: describeMeasurement(failedExpectation, results[index]?.problem ?? "", run),
    };
  });
  return Promise.all(goalResults);
}

function describeMeasurement(
  expectation: LessonExpectation,
  problem: string,
  run: RunHandle,
): string {
  if ("readyIn" in expectation || "notLiveIn" in expectation) return problem;
  if ("never" in expectation) return "";
  if ("window" in expectation && expectation.window === "noInvoice") {
    return `down for ${formatDuration(measureService(run.events).longestMs(run.nowMs))}`;
  }
  const seconds = /([\d.]+) s$/.exec(problem)?.[1];
  if (seconds === undefined) return /\d+ times/.exec(problem)?.[0] ?? "";
  const duration = formatDuration(Number(seconds) * 1000);
  return "event" in expectation ? `took ${duration}` : `lasted ${duration}`;
}
