import { useLayoutEffect } from "preact/hooks";
import { useLatest } from "./use-latest.ts";

/** Calls back on every animation frame, until the returned function is called. */
function onEveryFrame(callback: (nowMs: number) => void): () => void {
  let request = requestAnimationFrame(function run(nowMs) {
    request = requestAnimationFrame(run);
    callback(nowMs);
  });
  return () => cancelAnimationFrame(request);
}

/** Calls back on the first frame after a delay, so never in a hidden tab. Returns a cancel function. */
export function afterFrames(delayMs: number, callback: () => void): () => void {
  const dueMs = performance.now() + delayMs;
  const cancel = onEveryFrame((nowMs) => {
    if (nowMs < dueMs) return;
    cancel();
    callback();
  });
  return cancel;
}

/** A hidden tab gets no frames. Limiting a step lets it resume where it was. */
const maxStepMs = 250;

/** Calls back on every frame with the time since the previous one. */
export function useFrames(callback: (elapsedMs: number) => void): void {
  const latest = useLatest(callback);
  useLayoutEffect(() => {
    let lastMs: number | undefined;
    return onEveryFrame((nowMs) => {
      latest.current(Math.min(maxStepMs, nowMs - (lastMs ?? nowMs)));
      lastMs = nowMs;
    });
  }, [latest]);
}

/** Whether the user has asked for reduced motion. */
export function prefersReducedMotion(): boolean {
  return matchMedia("(prefers-reduced-motion: reduce)").matches;
}
