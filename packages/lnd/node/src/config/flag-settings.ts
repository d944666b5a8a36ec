import {
  type GoIntegerKind,
  GoValueError,
  parseGoBool,
  parseGoDuration,
  parseGoFloat,
  parseGoInteger,
} from "@leaderlab/golang";
import { flagTexts } from "../errors/flag-texts.ts";
import { type FlagRow, type FlagType, type FlagValueByType, flagLabel } from "./flag-row.ts";

/** The value of a flag of any type. */
export type FlagValue = FlagValueByType[FlagType];

/** A value that is not among a flag's choices. The message is the one that go-flags prints. */
export class ChoiceError extends Error {
  override readonly name = "ChoiceError";
}

/** Creates an integer parser. go-flags accepts only decimal integers. */
const integerParser = (isSigned: boolean) => (bits: GoIntegerKind["bits"]) => (text: string) =>
  Number(parseGoInteger(text, { bits, isSigned, anyBase: false }));
const [signed, unsigned] = [integerParser(true), integerParser(false)];

/** The parser for each flag type. For a repeatable type, it returns a list with a single value. */
const parsers: { readonly [T in FlagType]: (text: string) => FlagValueByType[T] } = {
  bool: (text) => (text === "" ? true : parseGoBool(text)),
  string: (text) => text,
  "[]string": (text) => [text],
  int: signed(64),
  int32: signed(32),
  int64: signed(64),
  uint8: unsigned(8),
  uint16: unsigned(16),
  uint32: unsigned(32),
  uint64: unsigned(64),
  float64: parseGoFloat,
  "[]uint16": (text) => [unsigned(16)(text)],
  "time.Duration": parseGoDuration,
  "map[string]float64": readPair,
  "lnwire.MilliSatoshi": unsigned(64),
  "btcutil.Amount": signed(64),
  "chainfee.SatPerVByte": signed(64),
  "*contractcourt.BudgetConfig": () => undefined,
};

function readPair(text: string): ReadonlyMap<string, number> {
  const colon = text.indexOf(":");
  const key = colon < 0 ? text : text.slice(0, colon);
  return new Map([[key, parseGoFloat(colon < 0 ? "" : text.slice(colon + 1))]]);
}

/** Types whose value may start with a minus sign without being taken for another flag. */
const signedTypes: readonly FlagType[] = [
  "int",
  "int32",
  "int64",
  "float64",
  "time.Duration",
  "btcutil.Amount",
  "chainfee.SatPerVByte",
];

/** Returns whether a flag's value may be a negative number. Mirrors: go-flags isSignedNumber. */
export function isSignedNumber(row: FlagRow): boolean {
  return signedTypes.includes(row.type);
}

/** The flags that were set, with their values. */
export type FlagSettings = Map<string, FlagValue>;

/**
 * Records a value for a flag. A repeatable flag collects all values; any other keeps the last.
 * Throws a `ChoiceError` or `GoValueError`. Mirrors: go-flags Option.set.
 */
export function setFlag(settings: FlagSettings, row: FlagRow, text: string): void {
  if (row.choices.length > 0 && !row.choices.includes(text)) {
    throw new ChoiceError(flagTexts.invalidChoice(text, flagLabel(row), row.choices));
  }
  const value = parsers[row.type](text);
  const existingValue = settings.get(row.name);
  // Append in place, because copying for each value would take quadratic time.
  if (Array.isArray(existingValue) && Array.isArray(value)) existingValue.push(...value);
  else if (existingValue instanceof Map && value instanceof Map) {
    for (const [key, number] of value) existingValue.set(key, number);
  } else settings.set(row.name, value);
}

/** Returns the value of an unset flag: its default, or the zero value of its Go type. */
export function defaultValue(row: FlagRow, defaultText: string): FlagValue {
  if (defaultText !== "") return parsers[row.type](defaultText);
  return zeroValues[row.type];
}

const zeroValues: { readonly [T in FlagType]: FlagValueByType[T] } = {
  bool: false,
  string: "",
  "[]string": [],
  int: 0,
  int32: 0,
  int64: 0,
  uint8: 0,
  uint16: 0,
  uint32: 0,
  uint64: 0,
  float64: 0,
  "[]uint16": [],
  "time.Duration": 0n,
  "map[string]float64": new Map(),
  "lnwire.MilliSatoshi": 0,
  "btcutil.Amount": 0,
  "chainfee.SatPerVByte": 0,
  "*contractcourt.BudgetConfig": undefined,
};

/** Returns whether an error was caused by an invalid value rather than by a bug. */
export function isValueError(error: unknown): error is GoValueError | ChoiceError {
  return error instanceof GoValueError || error instanceof ChoiceError;
}
