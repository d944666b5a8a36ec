import { configTexts } from "../../common/config-texts.ts";
import { HeapLimitError } from "../../common/heap-limit.ts";

/** A state file that cannot be read or written. */
export class StateFileError extends Error {
  override readonly name = "StateFileError";
}

/**
 * Converts a HeapLimitError into a StateFileError that explains how to raise the limit. Other
 * errors are left to the caller.
 */
export function rethrowHeapLimit(path: string, error: unknown): void {
  if (!(error instanceof HeapLimitError)) return;
  throw new StateFileError(configTexts.stateExceedsHeap(path, error.neededMegabytes));
}
