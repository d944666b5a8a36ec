import type { TimelineEvent } from "@leaderlab/cluster-core/state";
import { type EventPattern, matches } from "@leaderlab/experiments/scenarios";
import type { LessonScenario, Question } from "../lessons/lesson.ts";
import type { RunHandle } from "./run-handle.ts";
import { judgeRun } from "./start-run.ts";

/** Whether the run pauses at this event to ask the question. */
export function isQuestionEvent({ stopAt }: Question, event: TimelineEvent): boolean {
  return matches(event, stopAt);
}

/** Returns the time from `since` to the next matching event, or undefined if there is none. */
export function timeUntil(
  pattern: EventPattern,
  since: TimelineEvent,
  events: readonly TimelineEvent[],
): number | undefined {
  const matchingEvent = events.find((event) => event.seq > since.seq && matches(event, pattern));
  return matchingEvent && matchingEvent.atMs - since.atMs;
}

/**
 * Returns the answer that a run gives to a question: a time in milliseconds, the correct choice or
 * a node's name. Returns undefined if the run does not answer it.
 */
export async function findAnswer(
  question: Question,
  run: RunHandle,
  scenario: LessonScenario,
): Promise<number | string | undefined> {
  const { events } = run;
  const questionEvent = events.find((event) => isQuestionEvent(question, event));
  if (questionEvent === undefined) return undefined;
  if ("mark" in question) return timeUntil(question.mark, questionEvent, events);
  if ("click" in question) {
    const matchingEvent = events.find(
      (event) => event.seq >= questionEvent.seq && matches(event, question.click),
    );
    return matchingEvent !== undefined && "node" in matchingEvent ? matchingEvent.node : undefined;
  }
  for (const { says, when } of question.choose) {
    const results = await judgeRun(when, run, scenario);
    if (results.every(({ problem }) => problem === undefined)) return says;
  }
  return undefined;
}
