import assert from "node:assert/strict";
import { test } from "node:test";
import { createPromptClock } from "./prompt-clock.ts";
import { settle } from "./timer-queue.ts";
import { createVirtualClock } from "./virtual-clock.ts";

test("only a timer without a delay fires while time stands still, and it fires once", async () => {
  const base = createVirtualClock();
  const clock = createPromptClock(base);
  const fired: string[] = [];
  const set = (name: string, delayMs: number) => clock.setTimer(delayMs, () => fired.push(name));
  set("due", 0);
  set("later", 1);
  set("canceled", 0).cancel();
  set("postponed", 0).reset(2);
  set("brought forward", 5).reset(0);
  await settle();
  assert.deepEqual(fired.splice(0), ["due", "brought forward"]);
  await base.advance(10);
  assert.deepEqual(fired, ["later", "postponed"]);
});
