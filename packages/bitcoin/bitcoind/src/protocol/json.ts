/** A JSON number that keeps its text, so that amounts never pass through floating point. */
export class JsonNumber {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

const tokenPattern = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

/** Parses JSON, with a `JsonNumber` for each number. Throws if the text is invalid. */
export function parseJson(text: string): unknown {
  // Valid JSON has no unterminated strings, so the pattern below takes linear time.
  JSON.parse(text);
  const numbers: JsonNumber[] = [];
  const indexed = text.replace(tokenPattern, (token) =>
    token.startsWith('"') ? token : String(numbers.push(new JsonNumber(token)) - 1),
  );
  return JSON.parse(indexed, (_key, value) => (typeof value === "number" ? numbers[value] : value));
}

/** Returns whether a parsed value is a JSON object. */
export function isJsonObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return (
    typeof value === "object" && value !== null && Object.getPrototypeOf(value) === Object.prototype
  );
}

/** Serializes a value, and omits undefined members. Mirrors: Bitcoin Core UniValue::write. */
export function formatJson(value: unknown, indent = 0, depth = 0): string {
  if (value instanceof JsonNumber) return value.text;
  if (typeof value !== "object" || value === null) return JSON.stringify(value ?? null);
  const format = (item: unknown) => formatJson(item, indent, depth + 1);
  const items = Array.isArray(value)
    ? value.map(format)
    : Object.entries(value)
        .filter(([, item]) => item !== undefined)
        .map(([key, item]) => `${JSON.stringify(key)}:${indent > 0 ? " " : ""}${format(item)}`);
  const newline = (level: number) => (indent > 0 ? `\n${" ".repeat(indent * level)}` : "");
  const body = items.map((item) => newline(depth + 1) + item).join(",") + newline(depth);
  return Array.isArray(value) ? `[${body}]` : `{${body}}`;
}

/** Converts satoshis to bitcoins, with eight decimals. */
export function toBitcoins(satoshis: bigint): JsonNumber {
  const digits = String(satoshis < 0n ? -satoshis : satoshis).padStart(9, "0");
  return new JsonNumber(`${satoshis < 0n ? "-" : ""}${digits.slice(0, -8)}.${digits.slice(-8)}`);
}
