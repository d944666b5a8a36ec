/** The current time, as the parts of the core see it. */
export interface CurrentTime {
  /** Milliseconds since some fixed moment. */
  readonly nowMs: number;
}

/** A time that the caller sets and that never goes back. */
export class MonotonicTime implements CurrentTime {
  #nowMs: number;

  constructor(startMs: number) {
    this.#nowMs = startMs;
  }

  get nowMs(): number {
    return this.#nowMs;
  }

  /** Sets the time. Throws an Error for a time before the last one, and for NaN. */
  moveTo(nowMs: number): void {
    if (!(nowMs >= this.#nowMs)) throw new Error(`time went back from ${this.#nowMs} to ${nowMs}`);
    this.#nowMs = nowMs;
  }
}
