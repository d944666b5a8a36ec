import type { Clock } from "@leaderlab/clock";
import type { Copy } from "./harness.ts";

const restartDelayMs = 1000;

/**
 * Restarts copies that exit on their own, as systemd and Kubernetes do, because many programs exit when they lose the
 * leadership. Returns a function that stops doing so.
 */
export function restartCopies(copies: readonly Copy[], clock: Clock): () => void {
  const abortController = new AbortController();
  const restart = async (copy: Copy) => {
    await clock.sleep(restartDelayMs, abortController.signal);
    if (!copy.stopRequested) await copy.start();
  };
  for (const copy of copies) {
    copy.onChange(() => {
      // A copy that cannot be restarted stays down, and the verdict reports the missing takeover.
      if (!copy.isRunning && !copy.stopRequested) restart(copy).catch(() => {});
    });
  }
  return () => abortController.abort();
}
