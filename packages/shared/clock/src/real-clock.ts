import { type Clock, sleepWith, type Timer } from "./clock.ts";

/** The longest delay that Node's timers support. Longer delays are chained. */
const maxDelayMs = 2 ** 31 - 1;

/**
 * Creates a clock backed by the system's time. Packages import it from `@leaderlab/clock/real`, so
 * that its uses are easy to find.
 */
export function createRealClock(): Clock {
  const clock: Clock = {
    now: () => performance.now(),
    unixNow: () => Date.now(),
    setTimer: (delayMs, callback) => setLongTimer(Math.max(0, delayMs), callback),
    sleep: (delayMs, signal) => sleepWith(clock, delayMs, signal),
  };
  return clock;
}

function setLongTimer(delayMs: number, callback: () => unknown): Timer {
  let remainingMs = delayMs;
  let handle: NodeJS.Timeout;
  const arm = () => {
    const chunkMs = Math.min(remainingMs, maxDelayMs);
    remainingMs -= chunkMs;
    handle = setTimeout(() => (remainingMs > 0 ? arm() : callback()), chunkMs);
  };
  const cancel = () => clearTimeout(handle);
  const reset = (newDelayMs: number) => {
    cancel();
    remainingMs = Math.max(0, newDelayMs);
    arm();
  };
  arm();
  return { cancel, reset };
}
