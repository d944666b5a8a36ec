import { goTimeQuote } from "@leaderlab/golang";
import { macaroonReasons } from "../errors/index.ts";

/** An invalid timestamp. The message is the one that Go prints. */
export class RfcTimeError extends Error {
  override readonly name = "RfcTimeError";
}

const dayMs = 86_400_000;

/**
 * The components of a timestamp, in order: pattern, name in Go's layout string, and valid range.
 */
const parts = [
  { pattern: /^\d{4}/, goName: "2006" },
  { pattern: /^-/, goName: "-" },
  { pattern: /^\d\d/, goName: "01", label: "month", min: 1, max: 12 },
  { pattern: /^-/, goName: "-" },
  { pattern: /^\d\d/, goName: "02" },
  { pattern: /^T/, goName: "T" },
  { pattern: /^\d\d?/, goName: "15", label: "hour", min: 0, max: 23 },
  { pattern: /^:/, goName: ":" },
  { pattern: /^\d\d/, goName: "04", label: "minute", min: 0, max: 59 },
  { pattern: /^:/, goName: ":" },
  { pattern: /^\d\d/, goName: "05", label: "second", min: 0, max: 59 },
  { pattern: /^([.,]\d+)?/, goName: ".999999999" },
  { pattern: /^(Z|[+-]\d\d:\d\d)/, goName: "Z07:00" },
] as const;

/**
 * Parses a timestamp such as `2026-01-01T12:00:00.5+01:00` to Unix milliseconds. Throws an
 * `RfcTimeError`. Mirrors: Go time.Parse with RFC3339Nano.
 */
export function parseRfcTime(text: string): number {
  const quoted = goTimeQuote(text);
  const components: string[] = [];
  let rest = text;
  for (const part of parts) {
    const match = part.pattern.exec(rest);
    if (match === null) {
      const [quotedRest, quotedPart] = [goTimeQuote(rest), goTimeQuote(part.goName)];
      throw new RfcTimeError(macaroonReasons.invalidTime(quoted, quotedRest, quotedPart));
    }
    const value = Number(match[0]);
    if ("label" in part && (value < part.min || value > part.max)) {
      throw new RfcTimeError(macaroonReasons.timeOutOfRange(quoted, part.label));
    }
    components.push(match[0]);
    rest = rest.slice(match[0].length);
  }
  if (rest !== "") throw new RfcTimeError(macaroonReasons.timeExtraText(quoted, goTimeQuote(rest)));
  return toUnixMs(components, quoted);
}

function toUnixMs(components: readonly string[], quoted: string): number {
  const numberAt = (index: number) => Number(components[index]);
  const [year, month, day] = [numberAt(0), numberAt(2) - 1, numberAt(4)];
  const daysInMonth = (Date.UTC(year, month + 1, 1) - Date.UTC(year, month, 1)) / dayMs;
  if (day < 1 || day > daysInMonth) {
    throw new RfcTimeError(macaroonReasons.timeOutOfRange(quoted, "day"));
  }
  const fractionMs = Number(`0${(components[11] ?? "").replace(",", ".")}`) * 1000;
  const zone = components[12] ?? "Z";
  const sign = zone.startsWith("-") ? -1 : 1;
  const minutes = zone === "Z" ? 0 : sign * (Number(zone.slice(1, 3)) * 60 + Number(zone.slice(4)));
  return Date.UTC(year, month, day, numberAt(6), numberAt(8) - minutes, numberAt(10)) + fractionMs;
}
