/**
 * The module that a seed's worker thread loads. Only import it dynamically, so that a bundler emits
 * it as a separate chunk with these exports. The worker can then load it by the URL below.
 */
import type { MessagePort } from "node:worker_threads";
import {
  drawSchedule,
  type FaultProfile,
  type SimulationOptions,
  simulate,
} from "@leaderlab/experiments";

/** One simulation for a worker to run. */
export interface SeedRequest {
  readonly simulation: SimulationOptions;
  readonly profile: FaultProfile;
}

/**
 * The URL that this module was loaded from. It is destructured because our bundlers would rewrite a
 * direct property access to the location of the source file.
 */
export const { url } = import.meta;

/** Simulates each seed that the main thread sends, and stops a run early once `stopFlag` is set. */
export function serve(port: MessagePort, stopFlag: Int32Array): void {
  const onProgress = () => Atomics.load(stopFlag, 0) === 0;
  port.on("message", async ({ simulation, profile }: SeedRequest) => {
    const schedule = drawSchedule({ ...simulation, profile });
    port.postMessage(await simulate(simulation, schedule, { onProgress }));
  });
}
