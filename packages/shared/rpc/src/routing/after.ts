/** A value, or a promise of one. */
export type Awaitable<T> = T | Promise<T>;

/** Like `then`, but calls `next` synchronously if `value` is not a promise. */
export function after<T, R>(value: Awaitable<T>, next: (value: T) => Awaitable<R>): Awaitable<R> {
  return value instanceof Promise ? value.then(next) : next(value);
}
