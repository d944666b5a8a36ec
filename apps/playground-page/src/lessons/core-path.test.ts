import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { basicsSteps } from "../course/basics.ts";
import { coreQuestions } from "../course/curriculum.ts";
import { readLesson } from "./lesson.ts";
import { choiceLabel, getPrompt } from "./prompt.ts";

const folder = new URL("../../lessons/", import.meta.url);
const questions = coreQuestions.map((question) => {
  const file = readdirSync(folder).find((name) => name.endsWith(`-${question.lesson}.md`));
  const text = readFileSync(new URL(file ?? assert.fail(question.lesson), folder), "utf8");
  return { ...question, ...readLesson(text, question.lesson) };
});

/** A slow pace for prose, because the subject is new to the reader. */
const wordsPerMinute = 150;
const secondsPerGuess = 20;
/** The time for playback to travel to a moment, and for a look at the diagram. */
const secondsPerMoment = 7;

test("reading, guessing and watching the core path takes at most 15 minutes", (t) => {
  const texts = [
    ...basicsSteps.flatMap(({ title, text }) => [title, text]),
    ...questions.flatMap((lesson) => {
      const [introduction, ...sections] = lesson.text.split("\n## ");
      const { ask, choices } = getPrompt(lesson);
      const question = [lesson.title, introduction, ask, ...choices.map(choiceLabel)];
      const why = sections.find((section) => section.startsWith("Why\n"));
      const verdict = [lesson.idea, why, lesson.evidence?.text];
      const recap = [lesson.idea, lesson.advice];
      return [...question, ...lesson.moments.map(({ text }) => text), ...verdict, ...recap];
    }),
  ];
  const words = texts.join(" ").split(/\s+/).length;
  const steps = basicsSteps.length + questions.flatMap(({ moments }) => moments).length;
  const seconds = questions.length * secondsPerGuess + steps * secondsPerMoment;
  const minutes = words / wordsPerMinute + seconds / 60;
  t.diagnostic(`${words} words, ${minutes.toFixed(1)} minutes`);
  assert.ok(minutes <= 15, `${words} words and ${steps} steps take ${minutes} minutes`);
});

test("every question is about the same three lnd nodes, and opens with its day", () => {
  for (const { lesson, scenario, text, day } of questions) {
    assert.deepEqual([scenario.startsNodes, scenario.nodes], [true, 3], lesson);
    assert.match(text, new RegExp(`^(Still )?${day}\\.`), lesson);
  }
});
