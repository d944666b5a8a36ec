import type { Clock, Timer } from "@leaderlab/clock";
import type { Etcd } from "@leaderlab/etcd-core";

/** Calls `advance` on a core whenever work in it is due, since the core sets no timers itself. */
export interface Ticker {
  /** Reschedules the timer. Call it after every request, since any may change the next deadline. */
  arm(): void;
  stop(): void;
}

/** Creates a ticker. It holds no timer while nothing is due. */
export function createTicker(core: Pick<Etcd, "advance" | "nextDeadline">, clock: Clock): Ticker {
  let timer: Timer | undefined;
  let dueMs: number | undefined;
  let stopped = false;

  const arm = () => {
    const nextMs = stopped ? undefined : core.nextDeadline();
    // Every keep-alive postpones the deadline. Keeping the earlier timer is cheaper than resetting
    // it.
    const isPostponed = nextMs !== undefined && dueMs !== undefined && nextMs > dueMs;
    if (nextMs === dueMs || isPostponed) return;
    timer?.cancel();
    dueMs = nextMs;
    timer = nextMs === undefined ? undefined : clock.setTimer(nextMs - clock.now(), tick);
  };
  const tick = () => {
    dueMs = undefined;
    core.advance(clock.now());
    arm();
  };
  return {
    arm,
    stop: () => {
      stopped = true;
      arm();
    },
  };
}
