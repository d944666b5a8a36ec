import { type Clock, createHostClock } from "@leaderlab/clock";
import { Freezer } from "../api/listeners/freezer.ts";
import type { EtcdOptions } from "./etcd-options.ts";
import { type EtcdServer, startStandalone } from "./etcd-server.ts";

/** A standalone server whose process can be paused. */
export interface PausableEtcd {
  readonly server: EtcdServer;
  /** Stops timers and leaves requests unread, like SIGSTOP. Resume before stopping the server. */
  pause(): void;
  resume(): void;
}

/** Starts a standalone server on a clock of its own, which follows `options.clock`. */
export async function startPausableEtcd(
  options: EtcdOptions & { readonly clock: Clock },
): Promise<PausableEtcd> {
  const clock = createHostClock(options.clock);
  const freezer = new Freezer();
  return {
    server: await startStandalone({ ...options, clock }, freezer),
    pause() {
      clock.pause();
      freezer.freeze();
    },
    resume() {
      freezer.unfreeze();
      clock.resume();
    },
  };
}
