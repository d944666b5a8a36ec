/** Limits how many tasks run at once. The others wait in FIFO order. */
export class ConcurrencyLimit {
  readonly #limit: number;
  readonly #waiters: (() => void)[] = [];
  #activeCount = 0;

  constructor(limit: number) {
    this.#limit = limit;
  }

  async take<T>(work: () => Promise<T>): Promise<T> {
    if (this.#activeCount >= this.#limit)
      await new Promise<void>((resolve) => this.#waiters.push(resolve));
    else this.#activeCount += 1;
    try {
      return await work();
    } finally {
      const next = this.#waiters.shift();
      if (next === undefined) this.#activeCount -= 1;
      else next();
    }
  }
}
