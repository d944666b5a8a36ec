import type { Clock, Timer } from "@leaderlab/clock";
import { type Cluster, startDryRuns } from "@leaderlab/cluster-core";

/** How long dry runs outlast their last viewer, so that a reload or another view leaves no gap. */
const lingerMs = 300_000;

/** One measurement of downtime, which belongs to the lab and not to any of its viewers. */
export interface SharedDryRuns {
  /** Starts the dry runs unless they run. Returns the function that releases them. */
  retain(): () => void;
  close(): void;
}

/** Shares `startDryRuns`. Once released, they stop after 5 minutes in which none has failed. */
export function shareDryRuns(cluster: Cluster, realClock: Clock): SharedDryRuns {
  let viewers = 0;
  let isClosed = false;
  let stopRuns: (() => void) | undefined;
  let linger: Timer | undefined;
  const stopLingering = () => {
    linger?.cancel();
    linger = undefined;
  };
  const stop = () => {
    stopLingering();
    stopRuns?.();
    stopRuns = undefined;
  };
  const unsubscribe = cluster.timeline.onEvent(({ kind }) => {
    if (kind === "invoiceFailed") linger?.reset(lingerMs);
  });
  return {
    retain() {
      viewers += 1;
      stopLingering();
      if (!isClosed) stopRuns ??= startDryRuns(cluster, realClock);
      return () => {
        if (--viewers === 0 && !isClosed) linger = realClock.setTimer(lingerMs, stop);
      };
    },
    close() {
      isClosed = true;
      unsubscribe();
      stop();
    },
  };
}
