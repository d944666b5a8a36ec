type Listener = () => void;

/**
 * The part of `AbortSignal` that the simulation uses, in plain JavaScript. Every simulated call
 * listens to a signal, and the browser's own would take a tenth of a run's time. Browser APIs such
 * as `fetch` do not accept it.
 */
export class FastAbortSignal {
  aborted = false;
  reason: unknown = undefined;
  #listeners: Listener[] = [];
  /** The signals from `any` that follow this one. They always follow the original sources. */
  #dependents: FastAbortSignal[] = [];
  #sources: readonly FastAbortSignal[] | undefined;

  static any(signals: readonly FastAbortSignal[]): FastAbortSignal {
    const result = new FastAbortSignal();
    const aborted = signals.find((signal) => signal.aborted);
    if (aborted !== undefined) result.abort(aborted.reason);
    else {
      result.#sources = signals.flatMap((signal) => signal.#sources ?? signal);
      for (const source of result.#sources) source.#dependents.push(result);
    }
    return result;
  }

  /** Adds a listener. A signal aborts only once, so there is no need for the option `once`. */
  addEventListener(_type: "abort", listener: Listener): void {
    if (!this.aborted && !this.#listeners.includes(listener)) this.#listeners.push(listener);
  }

  removeEventListener(_type: "abort", listener: Listener): void {
    const index = this.#listeners.lastIndexOf(listener);
    if (index >= 0) this.#listeners.splice(index, 1);
  }

  throwIfAborted(): void {
    if (this.aborted) throw this.reason;
  }

  /** Aborts this signal and those that follow it, and then calls their listeners. Called by the controller. */
  abort(reason: unknown): void {
    const signals = [this, ...this.#dependents.splice(0)].filter(({ aborted }) => !aborted);
    for (const signal of signals) Object.assign(signal, { aborted: true, reason });
    for (const signal of signals) {
      // A listener may remove later ones.
      for (let next = signal.#listeners.shift(); next; next = signal.#listeners.shift()) next();
    }
  }
}

/** The `AbortController` of a `FastAbortSignal`. */
export class FastAbortController {
  readonly signal = new FastAbortSignal();

  abort(reason: unknown = new DOMException("This operation was aborted", "AbortError")): void {
    this.signal.abort(reason);
  }
}
