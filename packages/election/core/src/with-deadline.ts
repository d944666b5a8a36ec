import { type Clock, withTimeout } from "@leaderlab/clock";
import { EtcdClientError, texts } from "./errors.ts";

/**
 * Runs `call` with a signal that aborts with DEADLINE_EXCEEDED after `timeoutMs`, or earlier if
 * `signal` aborts.
 */
export function withDeadline<Result>(
  clock: Clock,
  timeoutMs: number,
  call: (signal: AbortSignal) => Promise<Result>,
  signal?: AbortSignal,
): Promise<Result> {
  return withTimeout(clock, timeoutMs, call, { signal, createError: createDeadlineError });
}

function createDeadlineError(): Error {
  return new EtcdClientError("DEADLINE_EXCEEDED", texts.deadlineExceeded);
}
