import { createCommandMasker, maskArgument } from "@leaderlab/secrets";
import { visibleText } from "./visible-text.ts";

/** How many characters of an input a message repeats. A channel point or a node's URI fits. */
const maxLength = 120;
/** Later items of a value would be cut off anyway, and a deeply nested one would overflow the stack. */
const maxItems = 4 * maxLength;

/**
 * Prepares input for an error message: masks its secrets, shortens it, and keeps it on one line.
 * A bare password looks like any other word, so never pass the value of an option that takes a
 * secret, or a stray argument.
 */
export function formatInput(input: unknown): string {
  // Masking comes first, because a URL that is cut before its `@` no longer shows its password's end.
  const masked = maskArgument(String(input));
  return visibleText(masked.length > maxLength ? `${masked.slice(0, maxLength)}…` : masked);
}

/**
 * Returns `formatInput(text)` in double quotes.
 *
 * @example
 * quoteInput("30x"); // '"30x"'
 * quoteInput("postgres://lnd:hunter2@db/lnd"); // '"postgres://lnd:***@db/lnd"'
 */
export const quoteInput = (text: string) => `"${formatInput(text)}"`;

/** Like `quoteInput`, for a value of any type, which is shown as JSON. */
export function quoteValue(value: unknown): string {
  if (typeof value === "string") return quoteInput(value);
  if (typeof value === "bigint") return `${value}n`;
  let count = 0;
  const mask = (_key: string, item: unknown) => {
    if (++count > maxItems) return null;
    return typeof item === "string" ? maskArgument(item) : item;
  };
  return formatInput(JSON.stringify(value, mask) ?? "missing");
}

/** Whether `formatInput` would mask a part of this input. */
export const hasSecret = (text: string) => maskArgument(text) !== text;

/** Masks the secrets of `args` in a message that already repeats them, such as Node's or lnd's. */
export function maskMessage(message: string, args: readonly string[]): string {
  return createCommandMasker(args)(message);
}
