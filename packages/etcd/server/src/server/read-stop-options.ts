import { checkOptions, is } from "@leaderlab/options";
import type { StopOptions } from "./etcd-options.ts";

/**
 * Validates the argument of `stop`. Anything but a plain object is ignored, because `stop` is often
 * used as a callback, and then receives a signal's name or a test's context.
 */
export function readStopOptions(options: unknown): StopOptions {
  const isPlainObject = (options as object | undefined)?.constructor?.name === "Object";
  if (!isPlainObject) return {};
  return checkOptions<StopOptions>("stop", options, { graceMs: is.signedMilliseconds });
}
