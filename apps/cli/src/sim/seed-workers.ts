import { availableParallelism } from "node:os";
import { Worker } from "node:worker_threads";
import type { FaultProfile, SimulationOptions, SimulationResult } from "@leaderlab/experiments";
import type { SeedRequest } from "./seed-worker-entry.ts";

/** A range of consecutive seeds to simulate. */
export interface SeedSearch {
  readonly firstSeed: number;
  readonly runs: number;
  readonly shared: Omit<SimulationOptions, "seed">;
  readonly profile: FaultProfile;
  /** Aborts at the time limit, which cuts short the runs still in progress. */
  readonly signal: AbortSignal;
  /** Called after each run, with the number of runs completed so far. */
  onRun(completedRuns: number, result: SimulationResult): void;
}

/**
 * The result of a search, which comes from the first failing seed, or from the last seed if none
 * fails.
 */
export interface SeedResult {
  readonly seed: number;
  readonly result: SimulationResult;
}

const loadEntry = () => import("./seed-worker-entry.ts");

const bootstrap = `
const { parentPort, workerData } = require("node:worker_threads");
import(workerData.url).then(({ serve }) => serve(parentPort, workerData.stopFlag));
`;

/**
 * Returns true if seeds can be simulated in parallel. They cannot under a TypeScript loader, which
 * worker threads do not inherit.
 */
export async function canRunInParallel(): Promise<boolean> {
  return availableParallelism() > 1 && !(await loadEntry()).url.endsWith(".ts");
}

/**
 * Simulates seeds on all cores until one fails, time runs out, or none are left. Every seed below a
 * failing one is run to completion, so the outcome matches a sequential search.
 */
export async function searchSeeds(search: SeedSearch): Promise<SeedResult> {
  const { firstSeed, runs, shared, profile, signal, onRun } = search;
  const { url } = await loadEntry();
  const stopFlag = new Int32Array(new SharedArrayBuffer(4));
  const stop = () => void Atomics.store(stopFlag, 0, 1);
  if (signal.aborted) stop();
  signal.addEventListener("abort", stop, { once: true });
  let decisiveResult: SeedResult | undefined;
  let completedRuns = 0;
  let nextSeed = firstSeed;
  let hasFailed = false;
  const runWorker = async () => {
    const worker = new Worker(bootstrap, { eval: true, workerData: { url, stopFlag } });
    // An error between two runs must not end the process. `runOnWorker` reports all others.
    worker.on("error", () => {});
    try {
      do {
        const seed = nextSeed++;
        const result = await runOnWorker(worker, { simulation: { ...shared, seed }, profile });
        if (result.violations.length > 0) hasFailed = true;
        if (decisiveResult === undefined || takesPrecedence({ seed, result }, decisiveResult))
          decisiveResult = { seed, result };
        onRun(++completedRuns, result);
      } while (nextSeed < firstSeed + runs && !hasFailed && !signal.aborted);
    } catch (error) {
      hasFailed = true;
      stop();
      throw error;
    } finally {
      await worker.terminate();
    }
  };
  try {
    const workerCount = Math.min(availableParallelism(), runs);
    await Promise.all(Array.from({ length: workerCount }, runWorker));
  } finally {
    signal.removeEventListener("abort", stop);
  }
  if (decisiveResult === undefined) throw new Error("no seed was simulated");
  return decisiveResult;
}

function takesPrecedence(candidate: SeedResult, current: SeedResult): boolean {
  const fails = ({ result }: SeedResult) => result.violations.length > 0;
  if (fails(candidate) !== fails(current)) return fails(candidate);
  return fails(candidate) ? candidate.seed < current.seed : candidate.seed > current.seed;
}

/** Runs one simulation on a worker. Rejects if the worker fails. */
function runOnWorker(worker: Worker, request: SeedRequest): Promise<SimulationResult> {
  return new Promise((resolve, reject) => {
    const onExit = (code: number) => reject(new Error(`a worker exited with code ${code}`));
    worker.once("error", reject).once("exit", onExit);
    worker.once("message", (result: SimulationResult) => {
      worker.off("error", reject).off("exit", onExit);
      resolve(result);
    });
    worker.postMessage(request);
  });
}
