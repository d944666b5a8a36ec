import type { Clock } from "@leaderlab/clock";
import type { RaceRecord } from "../schedule/race-record.ts";

const pollIntervalMs = 100;
const probeTimeoutMs = 1000;

/** Returns true if the URL responds with 200. A redirect is not followed, because a standby may point at the leader. */
export async function probeHttp(url: string, timeoutMs = probeTimeoutMs): Promise<boolean> {
  const response = await fetch(url, {
    redirect: "manual",
    signal: AbortSignal.timeout(timeoutMs),
  });
  await response.body?.cancel();
  return response.status === 200;
}

/** Polls whether a copy is working and records the results, until the signal aborts. A failed probe records nothing. */
export async function pollWork(
  copy: string,
  probe: () => Promise<boolean>,
  { record, clock, signal }: { record: RaceRecord; clock: Clock; signal: AbortSignal },
): Promise<void> {
  let wasWorking: boolean | undefined;
  while (!signal.aborted) {
    const sentMs = record.nowMs;
    const isWorking = await probe().catch(() => undefined);
    if (isWorking) record.add(copy, { kind: "seen" }, sentMs);
    else if (isWorking === false && wasWorking) record.add(copy, { kind: "rests" }, sentMs);
    wasWorking = isWorking ?? wasWorking;
    await clock.sleep(pollIntervalMs, signal).catch(() => {});
  }
}
