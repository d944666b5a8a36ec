import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { coreQuestions } from "../course/curriculum.ts";
import { readLesson } from "./lesson.ts";

const folder = new URL("../../lessons/", import.meta.url);
const questions = coreQuestions.map((question) => {
  const file = readdirSync(folder).find((name) => name.endsWith(`-${question.lesson}.md`));
  const text = readFileSync(new URL(file ?? assert.fail(question.lesson), folder), "utf8");
  return { ...question, ...readLesson(text, question.lesson) };
});

test("the path shows the election, a standby, a probe and the database, and ends with a cure", () => {
  const shown = questions
    .flatMap(({ moments }) => moments)
    .flatMap(({ shows = {} }) => Object.entries(shows))
    .map(([part, state]) => `${part}: ${state}`);
  for (const idea of [
    "lnd-2.key: first",
    "lnd-2.wallet: waitingToStart",
    "lnd-2.probe: passes",
    "database: contested",
  ])
    assert.ok(shown.includes(idea), idea);
  assert.deepEqual(Object.keys(questions.at(-1)?.task.solution ?? {}), ["watchdog"]);
});
