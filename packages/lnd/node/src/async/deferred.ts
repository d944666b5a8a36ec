/**
 * A promise with its `resolve` and `reject` functions exposed. A rejection that nobody awaits is
 * ignored, because the failure may no longer matter.
 */
export class Deferred<T> {
  readonly promise: Promise<T>;
  /** Settles the promise. Only the first call to `resolve` or `reject` has an effect. */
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
