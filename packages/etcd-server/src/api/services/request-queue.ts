/** Requests that one side pushes and the other iterates; the iteration ends when the signal aborts. */
export interface RequestQueue<Request> extends AsyncIterable<Request> {
  /** Has no effect when the queue has ended, or is full because nothing is read. */
  push(request: Request): void;
}

/** The maximum number of waiting requests. */
const limit = 1024;

/** An empty queue. It can be iterated once. */
export function createRequestQueue<Request>(signal: AbortSignal): RequestQueue<Request> {
  const waiting: Request[] = [];
  let wake = () => {};
  signal.addEventListener("abort", () => wake(), { once: true });
  return {
    push(request) {
      if (!signal.aborted && waiting.length < limit) waiting.push(request);
      wake();
    },
    async *[Symbol.asyncIterator]() {
      while (!signal.aborted) {
        const request = waiting.shift();
        if (request !== undefined) {
          yield request;
          continue;
        }
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
      }
    },
  };
}
