import { parseGoDuration } from "@leaderlab/golang";
import { UsageError } from "./usage-error.ts";

const nanosecondsPerMs = 1_000_000;

/**
 * Parses a duration such as `10s`, `1m30s` or `250ms` into milliseconds. Throws a UsageError that
 * mentions `name`.
 */
export function parseMs(name: string, text: string): number {
  try {
    const ms = Number(parseGoDuration(text)) / nanosecondsPerMs;
    if (ms >= 0) return ms;
  } catch {
    // Fall through to the UsageError below.
  }
  const example = /^\d{1,9}$/.test(text) ? `${text}s` : "10s";
  throw new UsageError(
    `${name} takes a duration such as ${example}, 1m30s or 250ms, not "${text}"`,
  );
}
