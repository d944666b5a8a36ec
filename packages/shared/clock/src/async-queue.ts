import { Wakeup } from "./wakeup.ts";

/** Options for `AsyncQueue`. */
export interface AsyncQueueOptions {
  /** The maximum number of buffered items. Default: unlimited. */
  readonly capacity?: number;
  /** Closes the queue when it aborts. */
  readonly signal?: AbortSignal;
}

/**
 * A FIFO queue that a single consumer reads with `for await`. The queue closes when the consumer
 * leaves its loop.
 *
 * @example
 * const queue = new AsyncQueue<string>({ capacity: 1024, signal });
 * emitter.on("line", (line) => queue.push(line) || queue.close(new Error("consumer is too slow")));
 * for await (const line of queue) console.log(line);
 */
export class AsyncQueue<T> implements AsyncIterable<T> {
  readonly #items: T[] = [];
  readonly #wakeup = new Wakeup();
  readonly #capacity: number;
  readonly #signal: AbortSignal | undefined;
  readonly #onAbort = () => this.close();
  #endState: { readonly error: unknown } | undefined;

  constructor({ capacity = Number.POSITIVE_INFINITY, signal }: AsyncQueueOptions = {}) {
    this.#capacity = capacity;
    this.#signal = signal;
    if (signal?.aborted) this.close();
    else signal?.addEventListener("abort", this.#onAbort, { once: true });
  }

  /** Appends an item. Returns false, and drops the item, if the queue is full or has ended. */
  push(item: T): boolean {
    if (this.#endState !== undefined || this.#items.length >= this.#capacity) return false;
    this.#items.push(item);
    this.#wakeup.wake();
    return true;
  }

  /**
   * Stops accepting items. The consumer still reads the buffered items. Its loop then finishes, or
   * throws `error` if one is given. Only the first call to `end` or `close` sets the error.
   */
  end(error?: unknown): void {
    this.#endState ??= { error };
    this.#wakeup.wake();
  }

  /** Like `end`, but discards the buffered items. */
  close(error?: unknown): void {
    this.#items.length = 0;
    this.#signal?.removeEventListener("abort", this.#onAbort);
    this.end(error);
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<T, void> {
    try {
      for (;;) {
        if (this.#items.length > 0) yield this.#items.shift() as T;
        else if (this.#endState === undefined) await this.#wakeup.wait();
        else if (this.#endState.error === undefined) return;
        else throw this.#endState.error;
      }
    } finally {
      this.close();
    }
  }
}
