import type { Clock } from "@leaderlab/clock";

/** How often a member checks for a leader, and how many consecutive misses close the streams. */
const checkIntervalMs = 1000;
const maxMisses = 3;

/**
 * Ends the streams whose clients require a leader, when their member has had none for two to three seconds.
 *
 * Mirrors: monitorLeader in etcd server/etcdserver/api/v3rpc/interceptor.go.
 */
export class LeaderMonitor {
  readonly #knowsLeader: () => boolean;
  readonly #streams = new Set<() => void>();
  #misses = 0;

  constructor(clock: Clock, knowsLeader: () => boolean) {
    this.#knowsLeader = knowsLeader;
    const timer = clock.setTimer(checkIntervalMs, () => {
      this.#check();
      timer.reset(checkIntervalMs);
    });
  }

  get knowsLeader(): boolean {
    return this.#knowsLeader();
  }

  /** Calls `end` once when the leader is lost. Returns a function that unsubscribes. */
  onLost(end: () => void): () => void {
    this.#streams.add(end);
    return () => this.#streams.delete(end);
  }

  #check(): void {
    this.#misses = this.#knowsLeader() ? 0 : this.#misses + 1;
    if (this.#misses < maxMisses) return;
    const streams = [...this.#streams];
    this.#streams.clear();
    for (const end of streams) end();
  }
}
