import { Wakeup } from "@leaderlab/clock";

/**
 * Handles up to `limit` requests of a stream concurrently, and yields each response as soon as it
 * is ready. Ends after the last response, or with the first error.
 */
export async function* mapConcurrently<Request, Response>(
  requests: AsyncIterable<Request>,
  limit: number,
  handle: (request: Request) => Promise<Response>,
): AsyncIterable<Response> {
  const source = requests[Symbol.asyncIterator]();
  const completed: Promise<Response>[] = [];
  const received: Promise<IteratorResult<Request>>[] = [];
  const wakeup = new Wakeup();
  const queueWhenSettled = <T>(promise: Promise<T>, queue: Promise<T>[]) => {
    const add = () => {
      queue.push(promise);
      wakeup.wake();
    };
    promise.then(add, add);
  };
  queueWhenSettled(source.next(), received);
  let inFlight = 0;
  let hasMore = true;
  while (hasMore || inFlight > 0) {
    const next = inFlight < limit ? await received.shift() : undefined;
    if (next?.done) hasMore = false;
    else if (next !== undefined) {
      inFlight += 1;
      queueWhenSettled(handle(next.value), completed);
      queueWhenSettled(source.next(), received);
    } else if (completed.length > 0) {
      inFlight -= completed.length;
      yield* completed.splice(0);
    } else if (received.length === 0 || inFlight === limit) {
      await wakeup.wait();
    }
  }
}
