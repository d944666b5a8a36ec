import { type Clock, sleepWith } from "./clock.ts";
import { settle } from "./timer-queue.ts";

/**
 * Returns a clock like `base`, whose timers without a delay fire in the next turn of the event loop
 * even while `base` is paused. A network without latency needs that to deliver its packets.
 */
export function createPromptClock(base: Clock): Clock {
  const clock: Clock = {
    timeZone: base.timeZone,
    now: () => base.now(),
    unixNow: () => base.unixNow(),
    sleep: (delayMs, signal) => sleepWith(clock, delayMs, signal),
    setTimer(delayMs, callback) {
      // It changes when the timer fires, is canceled or is reset, which voids an earlier turn.
      let generation = 0;
      const fire = () => {
        cancel();
        return callback();
      };
      const timer = base.setTimer(delayMs, fire);
      const cancel = () => {
        generation += 1;
        timer.cancel();
      };
      const fireIfDue = (dueInMs: number) => {
        const current = ++generation;
        if (dueInMs <= 0) void settle().then(() => current === generation && fire());
      };
      fireIfDue(delayMs);
      return {
        cancel,
        reset(newDelayMs) {
          timer.reset(newDelayMs);
          fireIfDue(newDelayMs);
        },
      };
    },
  };
  return clock;
}
