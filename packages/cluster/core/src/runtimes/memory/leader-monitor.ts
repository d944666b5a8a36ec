import type { Clock } from "@leaderlab/clock";

/** How often a member checks for a leader, and how many consecutive misses close the streams. */
const checkIntervalMs = 1000;
const maxMisses = 3;

/**
 * Closes the streams that require a leader once their member has had no leader for two to three
 * seconds.
 *
 * Mirrors: monitorLeader in etcd server/etcdserver/api/v3rpc/interceptor.go.
 */
export class LeaderMonitor {
  readonly #hasLeader: () => boolean;
  readonly #streams = new Set<() => void>();
  #misses = 0;

  constructor(clock: Clock, hasLeader: () => boolean) {
    this.#hasLeader = hasLeader;
    const timer = clock.setTimer(checkIntervalMs, () => {
      this.#check();
      timer.reset(checkIntervalMs);
    });
  }

  get hasLeader(): boolean {
    return this.#hasLeader();
  }

  /** Calls `closeStream` once when the leader is lost. Returns a function that unsubscribes. */
  onLost(closeStream: () => void): () => void {
    this.#streams.add(closeStream);
    return () => this.#streams.delete(closeStream);
  }

  #check(): void {
    this.#misses = this.#hasLeader() ? 0 : this.#misses + 1;
    if (this.#misses < maxMisses) return;
    const streams = [...this.#streams];
    this.#streams.clear();
    for (const closeStream of streams) closeStream();
  }
}
