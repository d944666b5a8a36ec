import {
  GoValueError,
  parseGoBase64,
  parseGoFloat,
  parseGoHex,
  parseGoInteger,
} from "@leaderlab/golang";
import type { CommandContext } from "./command.ts";
import type { FlagValues } from "./flag.ts";
import { LncliError, lncliTexts } from "./lncli-texts.ts";

/** Wraps a parse error in the current command's own message. */
export type ErrorFormatter = (reason: string) => string;

/** Leaves a parse error as it is. */
export const unchanged: ErrorFormatter = (reason) => reason;

/** Parses a hex argument. Throws LncliError. */
export function parseHex(text: string, formatError: ErrorFormatter = unchanged): Buffer {
  return parseOrThrow(() => parseGoHex(text), formatError);
}

/** Parses a signed decimal argument. Throws LncliError. */
export function parseInteger(text: string, formatError: ErrorFormatter = unchanged): bigint {
  return parseOrThrow(
    () => parseGoInteger(text, { isSigned: true, bits: 64, anyBase: false }),
    formatError,
  );
}

/** Parses an unsigned decimal argument. Throws LncliError. */
export function parseUnsigned(
  text: string,
  formatError: ErrorFormatter = unchanged,
  bits: 32 | 64 = 64,
): bigint {
  return parseOrThrow(
    () => parseGoInteger(text, { isSigned: false, bits, anyBase: false }),
    formatError,
  );
}

/** Parses a floating-point argument. Throws LncliError. */
export function parseFloatArgument(text: string, formatError: ErrorFormatter): number {
  return parseOrThrow(() => parseGoFloat(text), formatError);
}

/** Parses a base64 argument. Throws LncliError. */
export function parseBase64(text: string): Buffer {
  return parseOrThrow(() => parseGoBase64(text), unchanged);
}

/** Reads an unsigned flag, truncated to 32 bits as in Go. */
export function readUint32(flags: FlagValues, name: string): number {
  return Number(BigInt.asUintN(32, flags.unsigned(name)));
}

/**
 * Reads each value from the flag of its name, or else from the next argument. As in lncli, a value
 * is missing only if there are no arguments at all, and is otherwise empty. Throws LncliError.
 */
export function requireArguments<Name extends string>(
  { flags, args }: CommandContext,
  ...names: readonly Name[]
): Record<Name, string> {
  const remaining = [...args];
  const entries = names.map((name) => {
    if (flags.isSet(name)) return [name, flags.string(name)];
    if (args.length === 0) throw new LncliError(lncliTexts.missing(name));
    return [name, remaining.shift() ?? ""];
  });
  return Object.fromEntries(entries);
}

function parseOrThrow<T>(parse: () => T, formatError: ErrorFormatter): T {
  try {
    return parse();
  } catch (error) {
    if (!(error instanceof GoValueError)) throw error;
    throw new LncliError(formatError(error.message));
  }
}
