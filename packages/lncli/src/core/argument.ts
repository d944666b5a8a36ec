import { GoValueError, parseGoHex, parseGoInteger } from "@leaderlab/golang";
import { LncliError } from "./lncli-texts.ts";

/** Wraps a parse error in the current command's own message. */
export type ErrorFormatter = (reason: string) => string;

const unchanged: ErrorFormatter = (reason) => reason;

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
export function parseUnsigned(text: string, formatError: ErrorFormatter = unchanged): bigint {
  return parseOrThrow(
    () => parseGoInteger(text, { isSigned: false, bits: 64, anyBase: false }),
    formatError,
  );
}

function parseOrThrow<T>(parse: () => T, formatError: ErrorFormatter): T {
  try {
    return parse();
  } catch (error) {
    if (!(error instanceof GoValueError)) throw error;
    throw new LncliError(formatError(error.message));
  }
}
