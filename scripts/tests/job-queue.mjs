// Runs jobs side by side: as many as keep the cores busy. Tests that mostly wait, for a lease or a
// child process, thereby overlap, while those that compute do not slow each other down.
import { availableParallelism, cpus } from "node:os";

const sampleIntervalMs = 1000;
/** With more than this many idle cores, another job starts. */
const spareCores = 0.4;
/** With fewer than this many, a job that ends is not replaced. */
const saturatedCores = 0.1;

/** The default range for the number of jobs that run at once. */
export const defaultLimits = { min: 2, max: Math.min(16, 4 * availableParallelism()) };

/**
 * Runs the jobs in order, and resolves when all have ended. A job may add more to the array.
 * @param {(() => Promise<void>)[]} jobs
 * @param {{ min: number, max: number }} limits
 * @param {() => number} measureIdleCores Returns the mean since its last call.
 * @returns {Promise<void>}
 */
export function runJobs(jobs, { min, max }, measureIdleCores = createIdleMeter()) {
  let slots = min;
  let running = 0;
  let idleCores = 0;
  return new Promise((resolve, reject) => {
    const sampler = setInterval(() => {
      idleCores = measureIdleCores();
      if (idleCores > spareCores) slots = Math.min(max, running + 1);
      fillSlots();
    }, sampleIntervalMs);
    const onEnd = () => {
      running -= 1;
      if (idleCores < saturatedCores) slots = Math.max(min, slots - 1);
      fillSlots();
    };
    function fillSlots() {
      for (; running < slots && jobs.length > 0; running++) jobs.shift()?.().then(onEnd, reject);
      if (running > 0) return;
      clearInterval(sampler);
      resolve();
    }
    fillSlots();
  });
}

function createIdleMeter() {
  const readIdleMs = () => cpus().reduce((sum, { times }) => sum + times.idle, 0);
  // A container sees the host's cores, but may use only some of them.
  const foreignCores = Math.max(0, cpus().length - availableParallelism());
  let last = { idleMs: readIdleMs(), atMs: performance.now() };
  return () => {
    const previous = last;
    last = { idleMs: readIdleMs(), atMs: performance.now() };
    return (last.idleMs - previous.idleMs) / (last.atMs - previous.atMs) - foreignCores;
  };
}
