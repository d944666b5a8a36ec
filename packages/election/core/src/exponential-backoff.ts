/** Options for `ExponentialBackoff`. */
export interface ExponentialBackoffOptions {
  readonly initialMs: number;
  readonly multiplier: number;
  readonly maxMs: number;
}

/** A sequence of retry delays that grows by a constant factor up to a maximum. */
export class ExponentialBackoff {
  readonly #options: ExponentialBackoffOptions;
  #delayMs: number;

  constructor(options: ExponentialBackoffOptions) {
    this.#options = options;
    this.#delayMs = options.initialMs;
  }

  /** Returns the next delay in milliseconds. */
  next(): number {
    const delayMs = Math.min(this.#delayMs, this.#options.maxMs);
    this.#delayMs = delayMs * this.#options.multiplier;
    return delayMs;
  }

  /** Restarts the sequence from the initial delay. */
  reset(): void {
    this.#delayMs = this.#options.initialMs;
  }
}
