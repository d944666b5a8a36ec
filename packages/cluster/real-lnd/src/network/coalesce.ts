import pLimit from "p-limit";

/**
 * Returns a function that runs `work`, one run at a time. Each call gets the result of a run that has
 * started after it, and the calls that wait share one.
 */
export function coalesce<T>(work: () => Promise<T>): () => Promise<T> {
  const queue = pLimit(1);
  let next: Promise<T> | undefined;
  return () => {
    next ??= queue(() => {
      next = undefined;
      return work();
    });
    return next;
  };
}
