/** Releases resources in the reverse order of their creation, once. */
export class CleanupStack {
  readonly #steps: (() => unknown)[] = [];
  #announce: (reason: unknown) => void = () => {};
  #done: Promise<void> | undefined;
  /** Resolves when `run` is first called, with its reason. */
  readonly started = new Promise<unknown>((resolve) => {
    this.#announce = resolve;
  });

  defer(step: () => unknown): void {
    this.#steps.push(step);
  }

  /** Runs every step even if one fails, and then rejects with the first error. */
  run(reason?: unknown): Promise<void> {
    this.#announce(reason);
    this.#done ??= this.#runSteps();
    return this.#done;
  }

  async #runSteps(): Promise<void> {
    const errors: unknown[] = [];
    for (const step of this.#steps.splice(0).reverse()) {
      await Promise.resolve()
        .then(step)
        .catch((error) => errors.push(error));
    }
    if (errors.length > 0) throw errors[0];
  }
}
