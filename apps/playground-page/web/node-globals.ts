import { Buffer } from "./node-buffer.ts";

/**
 * Browser shims for the Node globals that the simulation uses. The simulation relies on `nextTick`
 * and `setImmediate` callbacks running after pending microtasks, so each callback runs in a new
 * task.
 */
const pendingCallbacks: (() => void)[] = [];
const scheduleTask = createTaskScheduler(() => pendingCallbacks.shift()?.());

function runInNewTask(callback: () => void): void {
  pendingCallbacks.push(callback);
  scheduleTask();
}

/**
 * Returns a function that runs `callback` in a new task. It uses `scheduler.yield` where available,
 * which is faster than a MessageChannel.
 */
function createTaskScheduler(callback: () => void): () => void {
  const { scheduler } = globalThis as { scheduler?: { yield?: () => Promise<void> } };
  if (scheduler?.yield !== undefined) return () => void scheduler.yield?.().then(callback);
  const channel = new MessageChannel();
  channel.port1.onmessage = callback;
  return () => channel.port2.postMessage(undefined);
}

Object.assign(globalThis, {
  Buffer,
  process: { nextTick: runInNewTask, env: {}, platform: "browser" },
  setImmediate: runInNewTask,
});
