import { LinkedAbortController } from "@leaderlab/clock";

/** Resolves when the signal aborts, or at once if it has. */
export function waitForAbort(parent: AbortSignal): Promise<void> {
  // Linked signals share one listener on their parent. Node warns of a leak above ten.
  const { signal } = new LinkedAbortController(parent);
  return new Promise((resolve) => {
    if (signal.aborted) resolve();
    else signal.addEventListener("abort", () => resolve(), { once: true });
  });
}
