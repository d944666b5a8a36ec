/**
 * Work on other threads that nodes wait for, such as the hashing of passwords: it takes real time, whatever the lab's
 * does.
 */
export class PendingWork {
  readonly #pending = new Set<Promise<unknown>>();

  /** Tracks some work until it has settled; returns it. */
  track<T>(work: Promise<T>): Promise<T> {
    const over = () => this.#pending.delete(work);
    this.#pending.add(work);
    work.then(over, over);
    return work;
  }

  /** Resolves when nothing is pending. */
  async settled(): Promise<void> {
    while (this.#pending.size > 0) await Promise.allSettled(this.#pending);
  }
}
