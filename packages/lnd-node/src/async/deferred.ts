/**
 * A promise that is settled from outside. An unhandled rejection is ignored, since the failure may no longer matter.
 */
export class Deferred<T> {
  readonly promise: Promise<T>;
  /** The first call settles the promise, later ones have no effect. */
  resolve: (value: T) => void = () => {};
  reject: (reason: Error) => void = () => {};

  constructor() {
    this.promise = new Promise<T>((resolve, reject) => {
      this.resolve = resolve;
      this.reject = reject;
    });
    this.promise.catch(() => {});
  }
}
