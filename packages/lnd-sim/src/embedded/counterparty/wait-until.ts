import { poll } from "@leaderlab/clock";
import type { CounterpartyDeps } from "./node-directory.ts";

/** Polls until `predicate` returns true, or for at most `timeoutMs`. Rejects if the signal aborts. */
export async function waitUntil(
  { timeoutClock }: CounterpartyDeps,
  predicate: () => boolean | Promise<boolean>,
  signal: AbortSignal,
  timeoutMs = Number.POSITIVE_INFINITY,
): Promise<void> {
  // A program may supply a `timeoutClock` that has only `setTimer`, so time is counted in sleeps.
  let sleptMs = 0;
  const sleep = async (ms: number) => {
    await new Promise<void>((resolve) => timeoutClock.setTimer(ms, resolve));
    sleptMs += ms;
    signal.throwIfAborted();
  };
  await poll({ now: () => sleptMs, sleep }, predicate, { timeoutMs, intervalMs: 20 });
}
