import { type EventPattern, matches } from "@leaderlab/cluster/scenarios";
import type { TimelineEvent } from "@leaderlab/cluster/state";
import type { PlayedRun } from "../simulation/played-run.ts";
import { judgeRun } from "../simulation/start-run.ts";
import type { LessonScenario, Question } from "./lesson.ts";

/** Whether the run stops at this event, for the question. */
export function isStop({ stopAt }: Question, event: TimelineEvent): boolean {
  return matches(event, stopAt);
}

/** How long after a moment something happened; undefined when it did not. */
export function timeOf(
  pattern: EventPattern,
  since: TimelineEvent,
  events: readonly TimelineEvent[],
): number | undefined {
  const found = events.find((event) => event.seq > since.seq && matches(event, pattern));
  return found && found.atMs - since.atMs;
}

/**
 * What the run answers to the question: milliseconds after its stop, the right choice, or a node's name. Undefined when
 * it does not come to it.
 */
export async function findAnswer(
  question: Question,
  run: PlayedRun,
  scenario: LessonScenario,
): Promise<number | string | undefined> {
  const { events } = run;
  const stop = events.find((event) => isStop(question, event));
  if (stop === undefined) return undefined;
  if ("mark" in question) return timeOf(question.mark, stop, events);
  if ("click" in question) {
    const found = events.find((event) => event.seq >= stop.seq && matches(event, question.click));
    return found !== undefined && "node" in found ? found.node : undefined;
  }
  for (const { says, when } of question.choose) {
    const results = await judgeRun(when, run, scenario);
    if (results.every(({ problem }) => problem === undefined)) return says;
  }
  return undefined;
}
