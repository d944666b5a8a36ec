import type { QuestionPrompt, QuestionRun } from "../lessons/prompt.ts";

/**
 * The lesson whose incident appears in index.html. Its first run is prerecorded, so that new
 * visitors do not have to wait for the simulator.
 */
export const openingLesson = "two-leaders";

/** The question in index.html. The lesson asks another, because this one's answer is then known. */
export const openingPrompt: QuestionPrompt = {
  ask: "Both think they're the leader. For how long?",
  choices: [500, 10_000, 45_000],
  time: { closeMs: 10_000 },
};

/** Returns the opening lesson's run with the answer to `openingPrompt`: the time until lnd-1 exits. */
export function answerOpeningPrompt<Run extends QuestionRun>(run: Run): Run {
  const exit = run.events.find(({ kind }) => kind === "exited");
  return { ...run, answer: exit && exit.atMs - run.stopMs };
}
