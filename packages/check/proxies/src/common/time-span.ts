import { formatSeconds } from "@leaderlab/clock";

const msPerUnit: { readonly [unit: string]: number } = {
  us: 0.001,
  µs: 0.001,
  ns: 0.000_001,
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
  w: 604_800_000,
};

/**
 * Parses a duration such as `500ms`, `1h30m` or `1m 30s` into milliseconds. A bare number is in
 * `bareUnit`. Returns undefined for anything else, such as a variable.
 */
export function parseProxyDuration(text: string, bareUnit: "ms" | "s"): number | undefined {
  if (/^\d+(\.\d+)?$/.test(text)) return Number(text) * (bareUnit === "s" ? 1000 : 1);
  if (!/^(\d+(\.\d+)?(us|µs|ns|ms|s|m|h|d|w)\s*)+$/.test(text)) return undefined;
  let totalMs = 0;
  for (const [, count, unit] of text.matchAll(/(\d+(?:\.\d+)?)(us|µs|ns|ms|s|m|h|d|w)/g)) {
    totalMs += Number(count) * (msPerUnit[unit ?? "s"] ?? 0);
  }
  return totalMs;
}

/** Returns a timeout's value and display name. If it is not set, the name mentions the default. */
export function timeoutOrDefault(name: string, value: string | undefined, defaultMs: number) {
  return value === undefined
    ? { name: `${name}, which is ${formatSeconds(defaultMs)} when it is not set,`, ms: defaultMs }
    : { name, ms: parseProxyDuration(value, "s") ?? 0 };
}

/** A shorter timeout would also cut the calls that are not idle. */
const minScaledMs = 2000;

/** Divides an idle timeout, so that it fires within seconds. */
export const scaleTimeout = (ms: number, scale: number) =>
  Math.max(Math.round(ms / scale), Math.min(ms, minScaledMs));
