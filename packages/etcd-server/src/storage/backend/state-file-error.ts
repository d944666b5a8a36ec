import { configTexts } from "../../common/config-texts.ts";
import { HeapLimitError } from "../../common/heap-limit.ts";

/** A state file that cannot be read or written. */
export class StateFileError extends Error {
  override readonly name = "StateFileError";
}

/** Throws for a state that needs a larger heap, with what to do; its file is good. */
export function refuseBeyondHeap(path: string, error: unknown): void {
  if (!(error instanceof HeapLimitError)) return;
  throw new StateFileError(configTexts.stateBeyondHeap(path, error.neededMegabytes));
}
