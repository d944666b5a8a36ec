import type { Clock } from "@leaderlab/clock";
import { ConflictError } from "./conflict-error.ts";

/** Waits up to `timeoutMs` for `work`, then rejects with a ConflictError. `work` is not cancelled. */
export function withTimeout<T>(
  work: Promise<T>,
  {
    clock,
    timeoutMs,
    message,
  }: { readonly clock: Clock; readonly timeoutMs: number; readonly message: string },
): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = clock.setTimer(timeoutMs, () => reject(new ConflictError(message)));
    work.then(resolve, reject).finally(() => timer.cancel());
  });
}
