/**
 * A JSON scalar. `text` is the decoded content of a string, or the source text of anything else.
 */
export interface JsonScalar {
  readonly kind: "string" | "number" | "literal";
  readonly text: string;
}

/** Converts a scalar to a field's type. Returns undefined if it is invalid for that type. */
export function readScalar({ kind, text }: JsonScalar, type: string): unknown {
  if (kind === "literal") {
    return type === "bool" && text !== "null" ? text === "true" : undefined;
  }
  if (type === "string") return kind === "string" ? text : undefined;
  if (type === "bytes") return kind === "string" ? readBase64(text) : undefined;
  if (type === "double" || type === "float") return readFloat(kind, text);
  const bounds = integerBounds[type];
  if (bounds === undefined) return undefined;
  const integer = parseInteger(text, ...bounds);
  if (integer === undefined) return undefined;
  return type.endsWith("64") ? integer.toString() : Number(integer);
}

const signed32 = [-(2n ** 31n), 2n ** 31n - 1n] as const;
const signed64 = [-(2n ** 63n), 2n ** 63n - 1n] as const;
const integerBounds: { readonly [type: string]: readonly [bigint, bigint] } = {
  int32: signed32,
  sint32: signed32,
  sfixed32: signed32,
  uint32: [0n, 2n ** 32n - 1n],
  fixed32: [0n, 2n ** 32n - 1n],
  int64: signed64,
  sint64: signed64,
  sfixed64: signed64,
  uint64: [0n, 2n ** 64n - 1n],
  fixed64: [0n, 2n ** 64n - 1n],
};

/**
 * Parses a JSON number as an integer, including forms like `1e2` and `10.0`. Returns undefined if
 * it is fractional or out of range.
 */
function parseInteger(text: string, min: bigint, max: bigint): bigint | undefined {
  const parts = /^(-?)(0|[1-9]\d*)(?:\.(\d+))?(?:[eE]([+-]?\d{1,3}))?$/.exec(text);
  if (parts === null) return undefined;
  const [, sign = "", integerPart = "", fraction = "", exponent = "0"] = parts;
  const digits = `${integerPart}${fraction}`;
  const decimalPoint = integerPart.length + Number(exponent);
  const padded = decimalPoint > digits.length ? digits.padEnd(decimalPoint, "0") : digits;
  const [integer, rest] =
    decimalPoint <= 0 ? ["0", digits] : [padded.slice(0, decimalPoint), padded.slice(decimalPoint)];
  if (/[1-9]/.test(rest)) return undefined;
  // A 64-bit integer has at most 20 digits. Reject longer ones early, because BigInt is slow on
  // huge inputs.
  if (/[1-9]/.test(integer.slice(0, -20))) return undefined;
  const value = BigInt(`${sign}${integer.slice(-20)}`);
  return value >= min && value <= max ? value : undefined;
}

function readFloat(kind: "string" | "number", text: string): number | undefined {
  if (kind === "number") return Number(text);
  if (/^(NaN|-?Infinity)$/.test(text)) return Number(text);
  return text !== "" && text.trim() === text ? parseNumber(text) : undefined;
}

function parseNumber(text: string): number | undefined {
  const number = Number(text);
  return Number.isNaN(number) ? undefined : number;
}

/**
 * Decodes base64 as protojson does. Line breaks are ignored, but they count towards the length that
 * decides whether padding is expected.
 */
function readBase64(text: string): Buffer | undefined {
  const invalidDigit = /[-_]/.test(text) ? /[^A-Za-z0-9_-]/ : /[^A-Za-z0-9+/]/;
  const withoutNewlines = text.replace(/[\r\n]/g, "");
  const isPadded = text.length % 4 === 0;
  if (isPadded ? withoutNewlines.length % 4 !== 0 : withoutNewlines.length % 4 === 1)
    return undefined;
  const digits = isPadded ? withoutNewlines.replace(/={1,2}$/, "") : withoutNewlines;
  return invalidDigit.test(digits) ? undefined : Buffer.from(withoutNewlines, "base64");
}
