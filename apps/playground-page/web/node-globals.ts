import { Buffer } from "./node-buffer.ts";

/*
 * What the simulation uses of Node beyond the language. A tick of Node comes after every promise that can settle has
 * settled, and so does a new task.
 */
const waiting: (() => void)[] = [];
const beginTask = taskStarter(() => waiting.shift()?.());

function afterPromises(callback: () => void): void {
  waiting.push(callback);
  beginTask();
}

/** Runs `callback` in a task of its own, whenever it is called: a message does it in every browser, a yield sooner. */
function taskStarter(callback: () => void): () => void {
  const { scheduler } = globalThis as { scheduler?: { yield?: () => Promise<void> } };
  if (scheduler?.yield !== undefined) return () => void scheduler.yield?.().then(callback);
  const channel = new MessageChannel();
  channel.port1.onmessage = callback;
  return () => channel.port2.postMessage(undefined);
}

Object.assign(globalThis, {
  Buffer,
  process: { nextTick: afterPromises, env: {}, platform: "browser" },
  setImmediate: afterPromises,
});
