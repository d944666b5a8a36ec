import { UsageError } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";

/**
 * Parses a flag's value as an unsigned integer from `min` to `max`. Throws a UsageError that states
 * the range.
 */
export function parseInteger(name: string, text: string, min: number, max: number): number {
  const value = Number(text);
  if (/^\d+$/.test(text) && value >= min && value <= max) return value;
  throw new UsageError(
    `--${name} takes a whole number from ${min} to ${max}, not ${quoteInput(text)}`,
  );
}
