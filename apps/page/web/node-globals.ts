import { FastAbortController, FastAbortSignal } from "../src/worker/fast-abort.ts";
import { Buffer } from "./node-buffer.ts";

/**
 * Browser shims for the Node globals that the simulation uses. The simulation relies on `nextTick`
 * and `setImmediate` callbacks running after all pending microtasks, thousands of times in each run.
 *
 * A new task for each callback would be slow. But a browser also runs all microtasks after each
 * listener of an event, so one message with many listeners runs many callbacks.
 */
const callbacksPerTask = 200;
const pendingCallbacks: (() => void)[] = [];
const { port1, port2 } = new MessageChannel();
let isScheduled = false;

function runAfterMicrotasks(callback: () => void): void {
  pendingCallbacks.push(callback);
  if (isScheduled) return;
  isScheduled = true;
  port2.postMessage(undefined);
}

for (let count = 0; count < callbacksPerTask; count++)
  port1.addEventListener("message", () => pendingCallbacks.shift()?.());
port1.addEventListener("message", () => {
  isScheduled = pendingCallbacks.length > 0;
  if (isScheduled) port2.postMessage(undefined);
});
port1.start();

Object.assign(globalThis, {
  AbortController: FastAbortController,
  AbortSignal: Object.assign(FastAbortSignal, { timeout: AbortSignal.timeout.bind(AbortSignal) }),
  Buffer,
  process: { nextTick: runAfterMicrotasks, cwd: () => "/", env: {}, platform: "browser" },
  setImmediate: runAfterMicrotasks,
});
