/**
 * Tracks background work that nodes wait for, such as password hashing. It takes real time
 * regardless of the lab's clock.
 */
export class PendingWork {
  readonly #pending = new Set<Promise<unknown>>();

  get isPending(): boolean {
    return this.#pending.size > 0;
  }

  /** Tracks `work` until it settles, and returns it. */
  track<T>(work: Promise<T>): Promise<T> {
    const untrack = () => this.#pending.delete(work);
    this.#pending.add(work);
    work.then(untrack, untrack);
    return work;
  }

  /** Resolves when nothing is pending. */
  async settled(): Promise<void> {
    while (this.#pending.size > 0) await Promise.allSettled(this.#pending);
  }
}
