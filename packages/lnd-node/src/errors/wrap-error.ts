import { LndError, type LndErrorArgs, type LndErrorName } from "./index.ts";

/** The errors whose only argument is the message of another error. */
export type WrappingName = {
  [N in LndErrorName]: LndErrorArgs<N> extends readonly [string] ? N : never;
}[LndErrorName];

/** Returns a `catch` handler that rethrows an error wrapped in the named one. */
export function rethrowAs(name: WrappingName): (error: unknown) => never {
  return (error) => {
    throw error instanceof Error ? new LndError(name, error.message) : error;
  };
}

/** Runs `work`, and wraps any error that it throws in the named one. */
export function wrapError<T>(name: WrappingName, work: () => T): T {
  try {
    return work();
  } catch (error) {
    return rethrowAs(name)(error);
  }
}
