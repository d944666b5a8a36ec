import type { Clock } from "@leaderlab/clock";
import { EtcdClientError, texts } from "./errors.ts";

/**
 * Runs `call` with a signal that aborts with DEADLINE_EXCEEDED after `timeoutMs`, or earlier if
 * `signal` aborts.
 */
export async function withDeadline<Result>(
  clock: Clock,
  timeoutMs: number,
  call: (signal: AbortSignal) => Promise<Result>,
  signal?: AbortSignal,
): Promise<Result> {
  const controller = new AbortController();
  const timer = clock.setTimer(timeoutMs, () => {
    controller.abort(new EtcdClientError("DEADLINE_EXCEEDED", texts.deadlineExceeded));
  });
  // AbortSignal.any would do the same, at several times the cost.
  const onAbort = () => controller.abort(signal?.reason);
  if (signal?.aborted) onAbort();
  else signal?.addEventListener("abort", onAbort, { once: true });
  try {
    return await call(controller.signal);
  } finally {
    timer.cancel();
    signal?.removeEventListener("abort", onAbort);
  }
}
