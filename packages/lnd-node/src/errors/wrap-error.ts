import { LndError, type LndErrorAbout, type LndErrorName } from "./index.ts";

/** The rows whose text contains that of another error. */
export type WrappingName = {
  [N in LndErrorName]: LndErrorAbout<N> extends readonly [string] ? N : never;
}[LndErrorName];

/** For `catch`: throws an error again, inside another one. */
export function rethrowAs(name: WrappingName): (error: unknown) => never {
  return (error) => {
    throw error instanceof Error ? new LndError(name, error.message) : error;
  };
}

/** Runs work, and wraps what it throws. */
export function wrapError<T>(name: WrappingName, work: () => T): T {
  try {
    return work();
  } catch (error) {
    return rethrowAs(name)(error);
  }
}
