import { GoValueError, goTimeQuote } from "./go-quote.ts";
import { goTexts } from "./go-texts.ts";

const unitNanoseconds: { readonly [unit: string]: bigint } = {
  ns: 1n,
  us: 1_000n,
  µs: 1_000n,
  μs: 1_000n,
  ms: 1_000_000n,
  s: 1_000_000_000n,
  m: 60_000_000_000n,
  h: 3_600_000_000_000n,
};

const maxMagnitude = 2n ** 63n;

/**
 * Parses a Go duration such as `1h30m`, `500ms`, `-1.5s` or `0` into nanoseconds. Throws
 * GoValueError. Mirrors: Go time.ParseDuration.
 */
export function parseGoDuration(text: string): bigint {
  const sign = /^[+-]/.test(text) ? text.charAt(0) : "";
  let rest = text.slice(sign.length);
  if (rest === "0") return 0n;
  if (rest === "") throw invalidDurationError(text);
  let total = 0n;
  while (rest !== "") {
    const { nanoseconds, length } = parsePart(rest, text);
    total += nanoseconds;
    if (total > maxMagnitude) throw invalidDurationError(text);
    rest = rest.slice(length);
  }
  if (sign === "-") return -total;
  if (total === maxMagnitude) throw invalidDurationError(text);
  return total;
}

/** Parses the number and unit at the start of `rest`. */
function parsePart(rest: string, text: string): { nanoseconds: bigint; length: number } {
  const [, integerDigits = "", point = "", fraction = ""] =
    /^([0-9]*)(\.?)([0-9]*)/.exec(rest) ?? [];
  if ((integerDigits === "" && fraction === "") || BigInt(integerDigits) > maxMagnitude) {
    throw invalidDurationError(text);
  }
  const numberLength = integerDigits.length + point.length + fraction.length;
  const [unit = ""] = /^[^.0-9]*/.exec(rest.slice(numberLength)) ?? [];
  if (unit === "") throw new GoValueError(goTexts.missingUnit(goTimeQuote(text)));
  const scale = Object.hasOwn(unitNanoseconds, unit) ? unitNanoseconds[unit] : undefined;
  if (scale === undefined) {
    throw new GoValueError(goTexts.unknownUnit(goTimeQuote(unit), goTimeQuote(text)));
  }
  const nanoseconds = BigInt(integerDigits) * scale + scaleFraction(fraction, scale);
  return { nanoseconds, length: numberLength + unit.length };
}

function invalidDurationError(text: string): GoValueError {
  return new GoValueError(goTexts.invalidDuration(goTimeQuote(text)));
}

/**
 * Converts fractional digits to nanoseconds. Like Go, it keeps the digits that fit in 63 bits and
 * multiplies in floating point.
 */
function scaleFraction(digits: string, scale: bigint): bigint {
  let value = 0n;
  let count = 0;
  for (const digit of digits) {
    const next = value * 10n + BigInt(digit);
    if (value > (maxMagnitude - 1n) / 10n || next > maxMagnitude) break;
    value = next;
    count += 1;
  }
  return BigInt(Math.trunc(Number(value) * (Number(scale) / 10 ** count)));
}

/** Formats milliseconds as a Go duration. */
export function formatGoMs(ms: number): string {
  return formatGoDuration(BigInt(Math.round(ms * 1e6)));
}

/**
 * Formats nanoseconds as a Go duration: `1m0s`, `500ms`, `168h0m0s`, `0s`. Mirrors: Go
 * time.Duration.String.
 */
export function formatGoDuration(nanoseconds: bigint): string {
  const sign = nanoseconds < 0n ? "-" : "";
  const magnitude = nanoseconds < 0n ? -nanoseconds : nanoseconds;
  if (magnitude === 0n) return "0s";
  if (magnitude < 1_000n) return `${sign}${magnitude}ns`;
  if (magnitude < 1_000_000n) return `${sign}${formatDecimal(magnitude, 1_000n)}µs`;
  if (magnitude < 1_000_000_000n) return `${sign}${formatDecimal(magnitude, 1_000_000n)}ms`;
  const minutes = magnitude / 60_000_000_000n;
  const seconds = `${formatDecimal(magnitude % 60_000_000_000n, 1_000_000_000n)}s`;
  if (minutes === 0n) return `${sign}${seconds}`;
  if (minutes < 60n) return `${sign}${minutes}m${seconds}`;
  return `${sign}${minutes / 60n}h${minutes % 60n}m${seconds}`;
}

function formatDecimal(value: bigint, unit: bigint): string {
  const fraction = (value % unit).toString().padStart(unit.toString().length - 1, "0");
  const trimmed = fraction.replace(/0+$/, "");
  return trimmed === "" ? `${value / unit}` : `${value / unit}.${trimmed}`;
}

/** Converts nanoseconds to fractional milliseconds. */
export function toMs(nanoseconds: bigint): number {
  return Number(nanoseconds) / 1e6;
}
