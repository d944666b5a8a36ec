import assert from "node:assert/strict";
import { test } from "node:test";
import type { TimelineEvent } from "@leaderlab/cluster-core/state";
import { answerWithinMs, buildQuestion, simulateUntilAnswered } from "./custom-question.ts";

const question = { topic: "election", sentence: "" };
const times = { stopMs: 10_000, ttlMs: 30_000, safeguards: undefined };

/** Asks about a run in which lnd-2 is elected so long after the question. */
async function ask(tookMs: number) {
  const events = [{ kind: "elected", node: "lnd-2", atMs: times.stopMs + tookMs } as TimelineEvent];
  let playedMs = 0;
  const posed = await simulateUntilAnswered(question, times, async (untilMs) => {
    const part = events.filter(({ atMs }) => atMs > playedMs && atMs <= untilMs);
    playedMs = untilMs;
    return part;
  });
  const whole = buildQuestion(question, { ...times, events, nowMs: times.stopMs + answerWithinMs });
  assert.deepEqual(posed, whole, "the same as after playing all ten minutes");
  return { answer: posed?.run.answer, aheadMs: playedMs - times.stopMs };
}

test("a linked question plays its run only a little past the answer", async () => {
  assert.deepEqual(await ask(20_000), { answer: 20_000, aheadMs: 75_000 });
  assert.deepEqual(await ask(200_000), { answer: 200_000, aheadMs: 275_000 });
});

test("an answer must come within ten minutes", async () => {
  assert.deepEqual(await ask(600_000), { answer: 600_000, aheadMs: 600_000 });
  assert.deepEqual(await ask(600_001), { answer: undefined, aheadMs: 600_000 });
});
