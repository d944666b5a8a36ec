import { expect, jest, test } from "@jest/globals";
import { startLab } from "leaderlab";
import { failOver } from "./fail-over.cjs";

test("a lab fails over with fake timers, inside Jest's sandbox", async () => {
  jest.useFakeTimers({ now: 0 });
  const lab = await startLab({ nodes: 2, clock: "virtual" });
  expect(jest.getTimerCount()).toBe(0);
  await failOver(lab);
}, 120_000);
