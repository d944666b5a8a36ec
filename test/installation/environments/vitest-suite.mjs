import { afterEach, expect, test, vi } from "vitest";
import { failOver } from "./fail-over.cjs";

vi.setConfig({ testTimeout: 120_000 });
afterEach(() => vi.useRealTimers());

const startLab = async (options) => (await import("leaderlab")).startLab({ nodes: 2, ...options });

test("a lab fails over with fake timers that precede the import", async () => {
  vi.useFakeTimers({ now: new Date("2100-01-01") });
  const lab = await startLab();
  expect(vi.getTimerCount()).toBe(0);
  vi.runAllTimers();
  await failOver(lab);
  expect(vi.getTimerCount()).toBe(0);
});

test("a lab fails over when only the date is faked", async () => {
  vi.setSystemTime(new Date("1990-01-01"));
  await failOver(await startLab({ clock: "virtual" }));
});

test("a lab fails over when all but nextTick is faked after the start", async () => {
  const lab = await startLab({ clock: "virtual" });
  const timers = ["Timeout", "Interval", "Immediate"].flatMap((kind) => [
    `set${kind}`,
    `clear${kind}`,
  ]);
  vi.useFakeTimers({ toFake: [...timers, "Date", "hrtime", "performance", "queueMicrotask"] });
  await failOver(lab);
  expect(vi.getTimerCount()).toBe(0);
});
