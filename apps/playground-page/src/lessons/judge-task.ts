import type { ExpectationResult } from "@leaderlab/cluster/scenarios";
import { measureService } from "@leaderlab/cluster/state";
import type { PlayedRun } from "../simulation/played-run.ts";
import { judgeRun } from "../simulation/start-run.ts";
import { formatSpan } from "../view/format-time.ts";
import type { LessonExpectation, LessonScenario, Task } from "./lesson.ts";

/** Each goal of a task in the lesson's words. A missed one has a `problem`: what was measured, or an empty text. */
export function judgeTask(
  { pass }: Task,
  run: PlayedRun,
  scenario: LessonScenario,
): Promise<readonly ExpectationResult[]> {
  const judged = pass.map(async (goal) => {
    const { says, when } = "says" in goal ? goal : { says: undefined, when: [goal] };
    const results = await judgeRun(when, run, scenario);
    const expectation = says ?? results[0]?.expectation ?? "";
    const index = results.findIndex(({ problem }) => problem !== undefined);
    const missed = when[index];
    if (missed === undefined) return { expectation };
    return { expectation, problem: measured(missed, results[index]?.problem ?? "", run) };
  });
  return Promise.all(judged);
}

function measured(expectation: LessonExpectation, problem: string, run: PlayedRun): string {
  if ("readyIn" in expectation) return problem;
  if ("window" in expectation && expectation.window === "noInvoice") {
    return `none for ${formatSpan(measureService(run.events).longestMs(run.nowMs))}`;
  }
  const seconds = /([\d.]+) s$/.exec(problem)?.[1];
  if (seconds === undefined) return /\d+ times/.exec(problem)?.[0] ?? "";
  const span = formatSpan(Number(seconds) * 1000);
  return "event" in expectation ? `took ${span}` : `lasted ${span}`;
}
