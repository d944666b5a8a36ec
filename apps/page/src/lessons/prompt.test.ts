import assert from "node:assert/strict";
import { test } from "node:test";
import { isCorrectGuess } from "./prompt.ts";

test("a guess is not refused for a difference that the page does not show", () => {
  const prompt = { ask: "", choices: [], time: { closeMs: 15_000 } };
  assert.ok(isCorrectGuess(prompt, 90_000, 74_987));
  assert.ok(!isCorrectGuess(prompt, 90_000, 74_900));
});

test("any time that the incident can take is a right guess, and no guess is never right", () => {
  const prompt = { ask: "", choices: [], time: { closeMs: 1000, rangeMs: [60_000, 90_000] } };
  assert.ok(isCorrectGuess(prompt, 60_000, 76_000));
  assert.ok(!isCorrectGuess(prompt, 59_000, 76_000));
  assert.ok(!isCorrectGuess(prompt, undefined, undefined));
});
