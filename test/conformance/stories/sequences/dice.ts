import { createSeededRandom, type Random } from "@leaderlab/clock";
import type { Fields } from "../values.ts";

/** Seeded random choices. */
export class Dice {
  readonly #random: Random;

  /** Each `stream` of a seed is independent of how many choices the others have made. */
  constructor(seed: number, stream: number) {
    this.#random = createSeededRandom(seed * 2 ** 32 + stream);
  }

  chance(probability: number): boolean {
    return this.#random.nextFloat() < probability;
  }

  /** Returns an integer from `min` up to, but not including, `max`. */
  between(min: number, max: number): number {
    return min + Math.floor(this.#random.nextFloat() * (max - min));
  }

  pick<const T>(items: readonly T[]): T {
    return items[this.between(0, items.length)] as T;
  }

  /** Like `pick`, but prefers the last few items. Returns undefined for an empty list. */
  recent<T>(items: readonly T[]): T | undefined {
    return this.pick(this.chance(0.7) ? items.slice(-5) : items);
  }

  /** Picks an item with a probability in proportion to its whole-numbered weight. */
  weighted<T>(items: readonly (readonly [weight: number, item: T])[]): T {
    return this.pick(items.flatMap(([weight, item]) => Array<T>(weight).fill(item)));
  }

  /** Includes each field with this probability, and picks one of its values. */
  some(probability: number, choices: Readonly<Record<string, readonly unknown[]>>): Fields {
    const chosen = Object.entries(choices).filter(() => this.chance(probability));
    return Object.fromEntries(chosen.map(([name, values]) => [name, this.pick(values)]));
  }
}
