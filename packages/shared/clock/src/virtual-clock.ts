import { type Clock, nothingSettled, sleepWith, type Timer } from "./clock.ts";
import { type Duration, toDelay } from "./parse-duration.ts";
import { settle, settleMicrotasks, TimerQueue } from "./timer-queue.ts";

/**
 * Limits the timers that fire at one instant, so that a timer that keeps rescheduling itself
 * without delay cannot hang a test.
 */
const maxTimersPerInstant = 1_000_000;

/** A clock that only advances when one of its methods is called. */
export interface VirtualClock extends Clock {
  /**
   * Advances time by milliseconds, or by a duration such as "30s", and fires due timers in order, each at its own due time. Promises settle
   * between timers, so asynchronous code behaves as it would on a real clock.
   */
  advance(duration: Duration): Promise<void>;
  /**
   * Advances from timer to timer until `condition` returns true. Throws if that takes more than
   * `limitMs` or no timers remain.
   */
  runUntil(condition: () => boolean, limitMs: Duration): Promise<void>;
  /** Advances to the next timer and fires it. Resolves to false if there is none. */
  step(): Promise<boolean>;
  /** The number of pending timers. */
  readonly pending: number;
}

/** Options for `createVirtualClock`. */
export interface VirtualClockOptions {
  /**
   * What to wait for between timers. "turn", the default, waits for one event loop iteration, so
   * real I/O can progress. "microtasks" only drains the microtask queue, which is several times
   * faster and sufficient without real I/O.
   */
  readonly settle?: "turn" | "microtasks";
}

/**
 * In "microtasks" mode, yield to the event loop after this many timers, for signals and progress
 * output.
 */
const timersPerTurn = 10_000;

/**
 * Creates a virtual clock whose wall-clock time starts at `unixStartMs`. Default:
 * 2026-01-01T00:00:00Z.
 */
export function createVirtualClock(
  unixStartMs = Date.UTC(2026, 0, 1),
  options: VirtualClockOptions = {},
): VirtualClock {
  let nowMs = 0;
  let firedCount = 0;
  let firedThisInstant = 0;
  const timers = new TimerQueue(() => nowMs);
  const microtasksOnly = options.settle === "microtasks";
  /** Whether the last timer returned `nothingSettled`. */
  let lastTimerSettledNothing = false;
  const afterTimer = () =>
    microtasksOnly && firedCount % timersPerTurn !== 0 ? settleMicrotasks() : settle();
  const canSkipSettling = () =>
    microtasksOnly && lastTimerSettledNothing && firedCount % timersPerTurn !== 0;

  const setTimer = (delayMs: number, callback: () => unknown): Timer =>
    timers.add(nowMs + Math.max(0, delayMs), callback);
  /**
   * Fires the next timer if it is due by `untilMs`. The caller must let promises settle afterwards.
   */
  const fireNext = (untilMs: number): boolean => {
    const next = timers.first;
    if (next === undefined || next.dueMs > untilMs) return false;
    timers.remove(next);
    firedThisInstant = next.dueMs > nowMs ? 0 : firedThisInstant + 1;
    if (firedThisInstant >= maxTimersPerInstant)
      throw new Error("advance: timers keep setting timers");
    nowMs = Math.max(nowMs, next.dueMs);
    firedCount += 1;
    lastTimerSettledNothing = next.callback() === nothingSettled;
    return true;
  };
  const clock: VirtualClock = {
    now: () => nowMs,
    unixNow: () => unixStartMs + nowMs,
    timeZone: "UTC",
    setTimer,
    sleep: (delayMs, signal) => sleepWith(clock, delayMs, signal),
    async advance(duration) {
      const untilMs = nowMs + toDelay(duration, "advance");
      await settle();
      while (fireNext(untilMs)) if (!canSkipSettling()) await afterTimer();
      // A concurrent caller may have advanced the clock further.
      nowMs = Math.max(nowMs, untilMs);
    },
    async runUntil(condition, limit) {
      const limitMs = toDelay(limit, "runUntil");
      const untilMs = nowMs + limitMs;
      await settle();
      while (!condition()) {
        if (!fireNext(untilMs)) {
          throw new Error(`runUntil: the condition did not hold within ${limitMs} ms`);
        }
        if (!canSkipSettling()) await afterTimer();
      }
    },
    async step() {
      await settle();
      const hasFired = fireNext(Number.POSITIVE_INFINITY);
      await afterTimer();
      return hasFired;
    },
    get pending() {
      return timers.size;
    },
  };
  return clock;
}
