/** A length of time: a number of milliseconds, or text with units such as `30s` or `1m30s`. */
export type Duration = number | string;

const unitNanoseconds: { readonly [unit: string]: number } = {
  ns: 1,
  us: 1e3,
  µs: 1e3,
  μs: 1e3,
  ms: 1e6,
  s: 1e9,
  m: 60e9,
  h: 3600e9,
};

const numberWithUnit = /(\d+(?:\.\d*)?|\.\d+)(ns|us|µs|μs|ms|s|m|h)/gy;

/**
 * Parses a duration in Go's notation to milliseconds, which may be fractional. Returns undefined if
 * the text is invalid or negative. Only `0` may omit its unit.
 *
 * @example
 * parseDuration("1m30s"); // 90000
 */
export function parseDuration(text: string): number | undefined {
  const unsigned = text.replace(/^[+-]/, "");
  if (unsigned === "0") return 0;
  let nanoseconds = 0;
  let parsedLength = 0;
  for (const [part, number, unit = ""] of unsigned.matchAll(numberWithUnit)) {
    // Whole nanoseconds keep `1.1s` from becoming 1100.0000000000002 ms.
    nanoseconds += Math.round(Number(number) * (unitNanoseconds[unit] ?? 0));
    parsedLength += part.length;
  }
  if (parsedLength === 0 || parsedLength < unsigned.length) return undefined;
  const isNegative = text.startsWith("-") && nanoseconds > 0;
  if (!Number.isFinite(nanoseconds) || isNegative) return undefined;
  return nanoseconds / 1e6;
}

/**
 * Converts an argument to milliseconds. Throws a RangeError that mentions `name` if it is negative,
 * infinite or not a duration.
 *
 * @example
 * toMilliseconds("30s", "advance()"); // 30000
 */
export function toMilliseconds(duration: Duration, name: string): number {
  const ms = typeof duration === "string" ? parseDuration(duration) : duration;
  if (ms !== undefined && Number.isFinite(ms) && ms >= 0) return ms;
  const given = typeof duration === "string" ? JSON.stringify(duration) : String(duration);
  throw invalidRange(
    `${name}: ${given} is not a duration. Pass milliseconds, or text such as "30s" or "1m30s".`,
  );
}

/** Returns a RangeError that counts as a `LabError`. */
export function invalidRange(message: string): RangeError {
  return Object.assign(new RangeError(message), { code: "LAB_INVALID_ARGUMENT" });
}

/**
 * Like `toMilliseconds`, for a clock's methods. They also take an infinite delay, and a negative one,
 * which arises when a deadline has already passed.
 */
export function toDelay(duration: Duration, name: string): number {
  if (typeof duration === "number" && !Number.isNaN(duration)) return duration;
  return toMilliseconds(duration, name);
}
