/**
 * Suspends a single consumer until a producer signals that something changed. Like a condition
 * variable, it does not remember a signal sent while nobody waits, so check the condition first.
 *
 * @example
 * while (!isReady()) await wakeup.wait();
 */
export class Wakeup {
  #resolve: (() => void) | undefined;

  /** Resolves at the next call to `wake`. Only one caller may wait at a time. */
  wait(): Promise<void> {
    return new Promise((resolve) => {
      this.#resolve = resolve;
    });
  }

  /** Resumes the waiting consumer, if there is one. */
  wake(): void {
    // Clear the resolver after use, because resolving a settled promise again is slow in V8.
    this.#resolve?.();
    this.#resolve = undefined;
  }
}
