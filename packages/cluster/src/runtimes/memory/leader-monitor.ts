import type { Clock } from "@leaderlab/clock";

/** How often a member looks whether it knows a leader, and after how many looks without one it gives up. */
const lookMs = 1000;
const looks = 3;

/**
 * Ends the streams whose clients require a leader, when their member has had none for two to three seconds.
 *
 * Mirrors: monitorLeader in etcd server/etcdserver/api/v3rpc/interceptor.go.
 */
export class LeaderMonitor {
  readonly #knowsLeader: () => boolean;
  readonly #streams = new Set<() => void>();
  #without = 0;

  constructor(clock: Clock, knowsLeader: () => boolean) {
    this.#knowsLeader = knowsLeader;
    const timer = clock.setTimer(lookMs, () => {
      this.#look();
      timer.reset(lookMs);
    });
  }

  get knowsLeader(): boolean {
    return this.#knowsLeader();
  }

  /** Calls back once when the leader is lost; the returned function ends that. */
  onLost(end: () => void): () => void {
    this.#streams.add(end);
    return () => this.#streams.delete(end);
  }

  #look(): void {
    this.#without = this.#knowsLeader() ? 0 : this.#without + 1;
    if (this.#without < looks) return;
    const streams = [...this.#streams];
    this.#streams.clear();
    for (const end of streams) end();
  }
}
