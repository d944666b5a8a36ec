import { parseDuration } from "@leaderlab/clock";
import { UsageError } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";

/** The unit of a bare number, for the flags that accept one. */
type BareUnit = "ms" | "s";

const withUnit = (text: string, unit: BareUnit | undefined) =>
  unit !== undefined && /^\d+(\.\d+)?$/.test(text) ? text + unit : text;

/**
 * Parses a duration such as `10s`, `1m30s` or `250ms` into milliseconds. A bare number is refused
 * unless it has a `bareUnit`. Throws a UsageError that mentions `name`.
 */
export function parseMs(name: string, text: string, bareUnit?: BareUnit): number {
  const ms = parseDuration(withUnit(text, bareUnit));
  if (ms !== undefined) return ms;
  const example = /^\d{1,9}$/.test(text) ? `${text}s` : "10s";
  throw new UsageError(
    `${name} takes a duration such as ${example}, 1m30s or 250ms, not ${quoteInput(text)}`,
  );
}

interface DurationRange {
  /** The unit of the limits, of the result and of a bare number. */
  readonly unit: "ms" | "s";
  readonly min: number;
  readonly max: number;
}

/** Parses a duration into whole seconds or milliseconds. Throws a UsageError that states the range. */
export function parseWholeUnits(name: string, text: string, range: DurationRange): number {
  const { unit, min, max } = range;
  const ms = parseDuration(withUnit(text, unit)) ?? Number.NaN;
  const value = /^\d+$/.test(text) ? Number(text) : ms / (unit === "s" ? 1000 : 1);
  if (Number.isInteger(value) && value >= min && value <= max) return value;
  const units = unit === "s" ? "seconds" : "milliseconds";
  const limits = max === Number.MAX_SAFE_INTEGER ? "" : ` from ${min}${unit} to ${max}${unit}`;
  throw new UsageError(
    `${name} takes a duration${limits} in whole ${units}, such as ${unit === "s" ? "30s" : "250ms"}, not ${quoteInput(text)}`,
  );
}
