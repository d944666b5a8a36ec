import { createRealClock } from "@leaderlab/clock/real";
import type { BenchServer } from "./bench-server.ts";
import type { LoadResult } from "./load.ts";

const sampleIntervalMs = 25;

/**
 * Adds the server's CPU time per call, in microseconds, to a load's result. A load fills the store
 * and warms up before it counts calls, so only the last `seconds` of its run are charged.
 */
export async function withCpuPerCall(
  server: BenchServer,
  load: Promise<LoadResult>,
): Promise<LoadResult & { readonly cpuMicroseconds: number }> {
  const clock = createRealClock();
  const samples: { readonly atMs: number; readonly cpuSeconds: number }[] = [];
  let result: LoadResult | undefined;
  while (result === undefined) {
    samples.push({ atMs: performance.now(), cpuSeconds: server.cpuSeconds() });
    result = await Promise.race([load, clock.sleep(sampleIntervalMs).then(() => undefined)]);
  }
  const countedFromMs = performance.now() - result.seconds * 1000;
  const before = samples.findLast(({ atMs }) => atMs <= countedFromMs) ?? samples[0];
  const cpuSeconds = server.cpuSeconds() - (before?.cpuSeconds ?? 0);
  return { ...result, cpuMicroseconds: (cpuSeconds * 1e6) / Math.max(1, result.calls) };
}
