import type { QuestionPrompt, QuestionRun } from "./prompt.ts";

/** The question in index.html. Its lesson asks another, because readers then know this answer. */
export const openingPrompt: QuestionPrompt = {
  ask: "Both think they're the leader. For how long?",
  // After 8 s, lnd-1 has only noticed. A round number there would give the answer away.
  choices: [500, 8000, 43_000],
  time: { closeMs: 10_000 },
};

/** Returns the opening lesson's run with the answer to `openingPrompt`: the time until lnd-1 exits. */
export function answerOpeningPrompt<Run extends QuestionRun>(run: Run): Run {
  const exit = run.events.find(({ kind }) => kind === "exited");
  return { ...run, answer: exit && exit.atMs - run.stopMs };
}
