import { createRequire } from "node:module";
import type * as timers from "node:timers";

type TimerName = `${"set" | "clear"}${"Timeout" | "Interval" | "Immediate"}`;
type Timers = Pick<typeof timers, TimerName>;
type Callback = (...args: unknown[]) => void;

const load = createRequire(import.meta.url);
const timersModule: Timers = load("node:timers");

/** Node's own timer functions, even if a test faked them before this module loaded. */
export const nodeTimers: Timers = findTimers();

/**
 * Loads one of Node's modules. Those that set timers, such as `node:http2`, keep the functions that
 * `node:timers` has while they load, so the real ones are put back for that long.
 */
export function loadWithNodeTimers(name: string): unknown {
  const installed = readTimers();
  Object.assign(timersModule, nodeTimers);
  try {
    return load(name);
  } finally {
    Object.assign(timersModule, installed);
  }
}

function readTimers(): Timers {
  const { setTimeout, setInterval, setImmediate } = timersModule;
  const { clearTimeout, clearInterval, clearImmediate } = timersModule;
  return { setTimeout, setInterval, setImmediate, clearTimeout, clearInterval, clearImmediate };
}

/** Sinon's fakes, which Vitest uses too, have a `clock`. Those of node:test have other names. */
function findTimers(): Timers {
  const installed = readTimers();
  const isFaked = Object.entries(installed).some(
    ([name, timer]) => "clock" in timer || timer.name !== name,
  );
  return (isFaked && rebuildTimers()) || installed;
}

/**
 * Rebuilds the timer functions from Node's internal classes, because some fakes do not expose the
 * originals. Returns undefined in a runtime that lacks these classes.
 */
function rebuildTimers(): Timers | undefined {
  const classes = findTimerClasses();
  const Timeout = classes.get("Timeout") as
    | (new (
        ...args: unknown[]
      ) => NodeJS.Timeout)
    | undefined;
  const Immediate = classes.get("Immediate");
  if (Timeout === undefined || Immediate === undefined) return undefined;
  const start =
    (repeats: boolean) =>
    (callback: Callback, delayMs?: number, ...args: unknown[]) =>
      new Timeout(callback, delayMs, args, repeats, true).refresh();
  const clear = (timer?: Partial<Disposable> | null) => timer?.[Symbol.dispose]?.();
  return {
    setTimeout: start(false),
    setInterval: start(true),
    setImmediate: (callback: Callback, ...args: unknown[]) => new Immediate(callback, args),
    clearTimeout: clear,
    clearInterval: clear,
    clearImmediate: clear,
  } as unknown as Timers;
}

/** Captures one timer of each kind through `scheduler`, whose prototype no library fakes. */
function findTimerClasses() {
  const { createHook }: typeof import("node:async_hooks") = load("node:async_hooks");
  const { scheduler }: typeof import("node:timers/promises") = load("node:timers/promises");
  const classes = new Map<string, new (...args: unknown[]) => unknown>();
  const hook = createHook({
    init: (_id, type, _trigger, resource) => classes.set(type, resource.constructor as never),
  }).enable();
  const unfaked: typeof scheduler = Object.getPrototypeOf(scheduler);
  void unfaked.wait?.call(scheduler, 0);
  void unfaked.yield?.call(scheduler);
  hook.disable();
  return classes;
}
