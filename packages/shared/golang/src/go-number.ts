import { GoValueError, goQuote } from "./go-quote.ts";
import { goTexts } from "./go-texts.ts";

/** The reason that a conversion failed. Mirrors: Go strconv.ErrSyntax, strconv.ErrRange. */
export type GoNumberReason = typeof goTexts.invalidSyntax | typeof goTexts.outOfRange;

/** A failed conversion from a string. Mirrors: Go strconv.NumError. */
export class GoNumberError extends GoValueError {
  override readonly name = "GoNumberError";
  readonly reason: GoNumberReason;

  /** `call` is the name of the strconv function, such as `ParseInt`. */
  constructor(call: string, text: string, reason: GoNumberReason) {
    super(goTexts.number(call, goQuote(text), reason));
    this.reason = reason;
  }
}

/** Describes the integer type to parse. */
export interface GoIntegerKind {
  readonly bits: 8 | 16 | 32 | 64;
  /** Selects ParseInt, which accepts a sign, instead of ParseUint. */
  readonly isSigned: boolean;
  /** Selects Go's base 0, which also accepts `0x1F`, `0o17`, `017`, `0b11` and `1_000`. */
  readonly anyBase: boolean;
}

/** Parses an integer. Throws GoNumberError. Mirrors: Go strconv.ParseInt, ParseUint. */
export function parseGoInteger(text: string, { bits, isSigned, anyBase }: GoIntegerKind): bigint {
  const numberError = (reason: GoNumberError["reason"]) =>
    new GoNumberError(isSigned ? "ParseInt" : "ParseUint", text, reason);
  const sign = isSigned && /^[+-]/.test(text) ? text.charAt(0) : "";
  const unsigned = text.slice(sign.length);
  if (unsigned === "") throw numberError(goTexts.invalidSyntax);
  const { base, digits } = anyBase ? splitPrefix(unsigned) : { base: 10, digits: unsigned };
  let magnitude = 0n;
  // Go scans left to right, so an overflow is reported ahead of a later invalid character.
  for (const character of digits) {
    if (anyBase && character === "_") continue;
    const digit = Number.parseInt(character, 36);
    if (Number.isNaN(digit) || digit >= base) throw numberError(goTexts.invalidSyntax);
    magnitude = magnitude * BigInt(base) + BigInt(digit);
    if (magnitude >= 1n << BigInt(bits)) throw numberError(goTexts.outOfRange);
  }
  // Underscores are allowed only between digits and after a prefix.
  if (/^_|__|_$/.test(unsigned)) throw numberError(goTexts.invalidSyntax);
  const value = sign === "-" ? -magnitude : magnitude;
  const limit = 1n << BigInt(isSigned ? bits - 1 : bits);
  if (value >= limit || value < -limit) throw numberError(goTexts.outOfRange);
  return value;
}

/** Splits off the base prefix. A bare leading 0 means octal. */
function splitPrefix(unsigned: string): { readonly base: number; readonly digits: string } {
  const [, letter] = /^0([xob])./is.exec(unsigned) ?? [];
  if (letter !== undefined) {
    const base = { x: 16, o: 8, b: 2 }[letter.toLowerCase()] ?? 10;
    return { base, digits: unsigned.slice(2) };
  }
  return unsigned.startsWith("0")
    ? { base: 8, digits: unsigned.slice(1) }
    : { base: 10, digits: unsigned };
}

/**
 * Parses a 64-bit float. Throws GoNumberError. Mirrors: Go strconv.ParseFloat.
 *
 * Deviates: hexadecimal floats (`0x1p-2`) are rejected, because no supported flag needs them.
 */
export function parseGoFloat(text: string): number {
  if (/^nan$/i.test(text)) return Number.NaN;
  if (/^[+-]?inf(inity)?$/i.test(text)) {
    return text.startsWith("-") ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY;
  }
  const withoutUnderscores = text.replace(/(?<=[0-9])_(?=[0-9])/g, "");
  if (!/^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)(e[+-]?[0-9]+)?$/i.test(withoutUnderscores)) {
    throw new GoNumberError("ParseFloat", text, goTexts.invalidSyntax);
  }
  const value = Number(withoutUnderscores);
  if (!Number.isFinite(value)) throw new GoNumberError("ParseFloat", text, goTexts.outOfRange);
  return value;
}

/** Formats a number like Go's `%v` for float64: `0.1`, `1e+06`, `+Inf`. */
export function formatGoFloat(value: number): string {
  if (Number.isNaN(value)) return "NaN";
  if (!Number.isFinite(value)) return value > 0 ? "+Inf" : "-Inf";
  if (Object.is(value, -0)) return "-0";
  const [digits = "", exponent = ""] = value.toExponential().split("e");
  if (Number(exponent) >= minExponent && Number(exponent) <= maxExponent) return String(value);
  return `${digits}e${exponent.charAt(0)}${exponent.slice(1).padStart(2, "0")}`;
}

/** Go uses scientific notation for exponents outside this range. */
const [minExponent, maxExponent] = [-4, 5];

const trueTexts = ["1", "t", "T", "true", "TRUE", "True"];
const falseTexts = ["0", "f", "F", "false", "FALSE", "False"];

/** Parses a boolean. Throws GoNumberError. Mirrors: Go strconv.ParseBool. */
export function parseGoBool(text: string): boolean {
  if (trueTexts.includes(text)) return true;
  if (falseTexts.includes(text)) return false;
  throw new GoNumberError("ParseBool", text, goTexts.invalidSyntax);
}

/**
 * Returns the reason that Go's flag package reports for a conversion error. Mirrors: Go
 * flag.numError.
 */
export function goFlagReason(
  error: unknown,
): typeof goTexts.parseError | typeof goTexts.outOfRange {
  const isRangeError = error instanceof GoNumberError && error.reason === goTexts.outOfRange;
  return isRangeError ? goTexts.outOfRange : goTexts.parseError;
}
