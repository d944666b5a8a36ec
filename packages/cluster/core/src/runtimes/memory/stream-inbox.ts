/**
 * Queues a stream's messages for a single reader. The queue is bounded in practice: there is one
 * response per keep-alive, and one message per change of a watched key.
 */
export class StreamInbox<T> implements AsyncIterableIterator<T> {
  readonly #queue: T[] = [];
  readonly #onCancel: () => void;
  #end: { readonly error: unknown } | undefined;
  #reader:
    | {
        readonly resolve: (result: IteratorResult<T>) => void;
        readonly reject: (error: unknown) => void;
      }
    | undefined;

  /** `onCancel` is called if the reader stops iterating before the stream ends. */
  constructor(onCancel: () => void) {
    this.#onCancel = onCancel;
  }

  push(message: T): void {
    if (this.#end !== undefined) return;
    const reader = this.#reader;
    this.#reader = undefined;
    if (reader === undefined) this.#queue.push(message);
    else reader.resolve({ done: false, value: message });
  }

  /**
   * Ends the stream with an error, which the reader receives after the queued messages. Only the
   * first error is kept.
   */
  fail(error: unknown): void {
    if (this.#end !== undefined) return;
    this.#end = { error };
    const reader = this.#reader;
    this.#reader = undefined;
    reader?.reject(error);
  }

  /** Like `fail`, but also discards the queued messages. */
  abort(error: unknown): void {
    this.#queue.length = 0;
    this.fail(error);
  }

  next(): Promise<IteratorResult<T>> {
    const message = this.#queue.shift();
    if (message !== undefined) return Promise.resolve({ done: false, value: message });
    if (this.#end !== undefined) return Promise.reject(this.#end.error);
    return new Promise((resolve, reject) => {
      this.#reader = { resolve, reject };
    });
  }

  return(): Promise<IteratorResult<T>> {
    if (this.#end === undefined) this.#onCancel();
    this.abort(new Error("the reader canceled the stream"));
    return Promise.resolve({ done: true, value: undefined });
  }

  [Symbol.asyncIterator](): this {
    return this;
  }
}
