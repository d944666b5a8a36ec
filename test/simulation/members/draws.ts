import { createSeededRandom, type Random } from "@leaderlab/clock";

/** The random choices of a run, derived from its seed. */
export class Draws {
  readonly #random: Random;

  constructor(seed: number) {
    this.#random = createSeededRandom(seed);
  }

  /** Returns an integer from 0 to `limit` - 1. */
  below(limit: number): number {
    return this.#random.nextUint32() % limit;
  }

  /** Returns an integer from `min` to `max`, inclusive. */
  between(min: number, max: number): number {
    return min + this.below(max - min + 1);
  }

  /** Returns true with a probability of 1 / `times`. */
  isOneIn(times: number): boolean {
    return this.below(times) === 0;
  }

  /** Throws a RangeError if there is nothing to choose from. */
  pick<T>(items: readonly T[]): T {
    if (items.length === 0) throw new RangeError("nothing to choose from");
    return items[this.below(items.length)] as T;
  }
}
