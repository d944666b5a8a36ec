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

test("every question is about the same three lnd nodes", () => {
  for (const { lesson, scenario } of questions) {
    assert.deepEqual([scenario.startsNodes, scenario.nodes], [true, 3], lesson);
  }
});
