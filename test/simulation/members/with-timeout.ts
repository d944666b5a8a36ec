import type { Clock } from "@leaderlab/clock";

/** A response, an error, or undefined if the client timed out. */
export type Answer<T> = { readonly value: T } | { readonly error: Error } | undefined;

/** Waits up to `ms` for the promise to settle. */
export function withTimeout<T>(clock: Clock, promise: Promise<T>, ms: number): Promise<Answer<T>> {
  return new Promise((resolve) => {
    const timer = clock.setTimer(ms, () => resolve(undefined));
    const settle = (answer: Answer<T>) => {
      timer.cancel();
      resolve(answer);
    };
    promise.then(
      (value) => settle({ value }),
      (error: Error) => settle({ error }),
    );
  });
}
