import { LndError, type LndErrorArgs, type LndErrorName } from "./index.ts";

/** The errors whose only argument is the message of another error. */
export type WrappingName = {
  [N in LndErrorName]: LndErrorArgs<N> extends readonly [string] ? N : never;
}[LndErrorName];

/** Returns a `catch` handler that wraps an error in the `LndError` with this name and throws it. */
export function rethrowAs(name: WrappingName): (error: unknown) => never {
  return (error) => {
    if (!(error instanceof Error)) throw error;
    throw Object.defineProperty(new LndError(name, error.message), "cause", { value: error });
  };
}

/** Runs `work`, and wraps any error that it throws in the `LndError` with this name. */
export function wrapError<T>(name: WrappingName, work: () => T): T {
  try {
    return work();
  } catch (error) {
    return rethrowAs(name)(error);
  }
}
