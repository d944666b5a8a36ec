/**
 * Answers up to `limit` requests of a stream at once, each as soon as it is done. Ends after the last answer, or with
 * the first error.
 */
export async function* answerConcurrently<Request, Response>(
  requests: AsyncIterable<Request>,
  limit: number,
  answer: (request: Request) => Promise<Response>,
): AsyncIterable<Response> {
  const source = requests[Symbol.asyncIterator]();
  const answered: Promise<Response>[] = [];
  const received: Promise<IteratorResult<Request>>[] = [];
  let wake = () => {};
  const queueWhenSettled = <T>(promise: Promise<T>, queue: Promise<T>[]) => {
    const add = () => {
      queue.push(promise);
      wake();
    };
    promise.then(add, add);
  };
  queueWhenSettled(source.next(), received);
  let open = 0;
  let hasMore = true;
  while (hasMore || open > 0) {
    const next = open < limit ? await received.shift() : undefined;
    if (next?.done) hasMore = false;
    else if (next !== undefined) {
      open += 1;
      queueWhenSettled(answer(next.value), answered);
      queueWhenSettled(source.next(), received);
    } else if (answered.length > 0) {
      open -= answered.length;
      yield* answered.splice(0);
    } else if (received.length === 0 || open === limit) {
      await new Promise<void>((resolve) => {
        wake = resolve;
      });
    }
  }
}
