import { type Clock, createRealClock, createVirtualClock } from "@leaderlab/clock";

/** How far the clock moves in one step, and how long the sockets get between two steps. */
const [stepMs, pauseMs] = [5, 2];

/**
 * Starts a clock for servers and clients on sockets that all run in this process. It takes a small
 * step whenever the process gets to run, so a stall of the machine cannot expire a lease or change
 * the order of events.
 */
export function startSteppedClock(): Disposable & { readonly clock: Clock } {
  const realClock = createRealClock();
  const clock = createVirtualClock(realClock.unixNow());
  let isRunning = true;
  const run = async () => {
    while (isRunning) {
      await clock.advance(stepMs);
      await realClock.sleep(pauseMs);
    }
  };
  void run();
  return {
    clock,
    [Symbol.dispose]: () => {
      isRunning = false;
    },
  };
}
