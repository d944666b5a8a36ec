/**
 * The real timers and time, whatever a test has faked. The bundle binds each global of the same name
 * to these exports, in leaderlab and in its dependencies, so no source file imports this module.
 *
 * @module
 */
import { performance } from "node:perf_hooks";
import { runInNewContext } from "node:vm";
import { getHostProcess } from "./host-process.ts";
import { nodeTimers } from "./node-timers.ts";

export { loadWithNodeTimers } from "./node-timers.ts";

export const { setTimeout, setInterval, setImmediate } = nodeTimers;
export const { clearTimeout, clearInterval, clearImmediate } = nodeTimers;

const hostProcess = getHostProcess();

/** A new context has a `Date` that nothing has replaced or spied on. */
const RealDate: DateConstructor = runInNewContext("Date");

const now: () => number =
  Object.getPrototypeOf(performance).now?.bind(performance) ?? performance.now;

const nextTick: typeof process.nextTick = (callback, ...args) =>
  hostProcess.nextTick(callback, ...args);

const installedQueue = globalThis.queueMicrotask;
export const queueMicrotask: typeof installedQueue =
  "clock" in installedQueue ? (callback) => void Promise.resolve().then(callback) : installedQueue;

export { nextTick as "process.nextTick", now as "performance.now", performance, RealDate as Date };
