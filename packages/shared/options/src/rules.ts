/**
 * The rules for arguments and options. They convert what untyped programs commonly pass and what
 * has only one meaning, such as a port from an environment variable.
 */
import { parseDuration } from "@leaderlab/clock";
import { type AnyTable, applyEntry } from "./check-options.ts";
import { outOfRange, type Rule, wrongType } from "./rule.ts";

const unlimited = Number.POSITIVE_INFINITY;

function fromDigits(value: unknown): unknown {
  return typeof value === "string" && /^-?\d+(\.\d+)?$/.test(value) ? Number(value) : value;
}

function numeric(expected: string, isValid: (value: number) => boolean): Rule<number> {
  return (given, name) => {
    const value = fromDigits(given);
    if (typeof value !== "number") throw wrongType(name, expected, given);
    if (!isValid(value)) throw outOfRange(name, expected, given);
    return value;
  };
}

function omittedByFalse(rule: Rule): Rule {
  return Object.assign(rule, { isOmittedByFalse: true });
}

/** Accepts the values for which `isValid` is true. `expected` completes "NAME must be …". */
export function matching<Value>(
  expected: string,
  isValid: (value: unknown) => boolean,
): Rule<Value> {
  return (value, name) => {
    if (!isValid(value)) throw wrongType(name, expected, value);
    return value as Value;
  };
}

/** Accepts an object that has these methods. */
export function objectWith(expected: string, ...methods: readonly string[]): Rule {
  return matching(
    expected,
    (value) =>
      typeof value === "object" &&
      value !== null &&
      methods.every((method) => typeof Reflect.get(value, method) === "function"),
  );
}

export function integer(min: number, max = unlimited): Rule<number> {
  const range = max === unlimited ? `of at least ${min}` : `from ${min} to ${max}`;
  return numeric(
    `a whole number ${range}`,
    (value) => Number.isInteger(value) && value >= min && value <= max,
  );
}

export function between(min: number, max: number): Rule<number> {
  return numeric(`a number from ${min} to ${max}`, (value) => value >= min && value <= max);
}

export const number = numeric("a number", (value) => !Number.isNaN(value));
export const finite = numeric("a finite number", Number.isFinite);
/** A maximum, which may be infinite. */
export const limit = numeric("a number of at least 0", (value) => value >= 0);
export const port = integer(0, 65_535);

export const string = matching<string>("a string", (value) => typeof value === "string");
export const bytes = matching<string | Uint8Array>(
  "a string or a Uint8Array",
  (value) => typeof value === "string" || ArrayBuffer.isView(value),
);
export const callback = omittedByFalse(
  matching("a function", (value) => typeof value === "function"),
);
export const object = omittedByFalse(objectWith("an object"));
export const signal = objectWith("an AbortSignal", "addEventListener");
export const clock = objectWith("a clock, such as createRealClock()", "now", "setTimer");
export const random = matching(
  "a source of randomness, such as createSystemRandom()",
  (value) => typeof value === "object" && value !== null && "nextBytes" in value,
);

export const boolean: Rule<boolean> = (value, name) => {
  if (typeof value === "boolean" || value === 0 || value === 1) return Boolean(value);
  throw wrongType(name, "true or false", value);
};

export function oneOf<const Choice extends string>(choices: readonly Choice[]): Rule<Choice> {
  const expected = `one of ${choices.map((choice) => `"${choice}"`).join(", ")}`;
  return (value, name) => {
    if (choices.includes(value as Choice)) return value as Choice;
    throw (typeof value === "string" ? outOfRange : wrongType)(name, expected, value);
  };
}

/** The `clock` option of the `start…` functions. */
export const clockOption: Rule = (value, name) => {
  const expected = '"real", "virtual" or a clock from leaderlab/clock';
  if (value === "real" || value === "virtual") return value;
  if (typeof value === "string") throw outOfRange(name, expected, value);
  return objectWith(expected, "now", "setTimer")(value, name);
};

function duration(unit: string, unitMs: number, min: number): Rule<number> {
  const expected = `a number of ${unit}, or a duration such as "30s"`;
  const fromNumber = numeric(expected, (value) => value >= min);
  return (value, name) => {
    if (typeof fromDigits(value) !== "string") return fromNumber(value, name);
    const ms = parseDuration(String(value));
    if (ms === undefined) throw outOfRange(name, expected, value);
    return ms / unitMs;
  };
}

/** The duration in an option whose name ends in `Ms`. */
export const milliseconds = duration("milliseconds", 1, 0);
/** The duration in an option whose name ends in `Seconds`. */
export const seconds = duration("seconds", 1000, 0);
/** Like `milliseconds`, for options that may be negative, such as what is left of a deadline. */
export const signedMilliseconds = duration("milliseconds", 1, -unlimited);
export const signedSeconds = duration("seconds", 1000, -unlimited);

/** Accepts an array, or another iterable, whose items follow a rule or a table. */
export function list<Item>(item: Rule<Item> | AnyTable, example?: string): Rule<Item[]> {
  const expected = example === undefined ? "an array" : `an array such as ${example}`;
  return (value, name) => {
    if (typeof value !== "object" || value === null || !(Symbol.iterator in value)) {
      throw wrongType(name, expected, value);
    }
    const given = Array.isArray(value) ? value : [...(value as Iterable<unknown>)];
    const items = given.map((each, index) => applyEntry(item, each, `${name}[${index}]`));
    return (items.every((each, index) => each === given[index]) ? given : items) as Item[];
  };
}

/** Accepts a feature's options, or true for its defaults. False becomes `off`. */
export function toggle(table: AnyTable, off?: false): Rule {
  return (value, name) => {
    if (typeof value !== "boolean") return applyEntry(table, value, name);
    return value ? {} : off;
  };
}

/** The `history` option of the `start…` functions. */
export const history = toggle({ maxMessages: limit, maxBytes: limit }, false);

export function required<Value>(rule: Rule<Value>): Rule<Value> {
  return Object.assign((value: unknown, name: string) => rule(value, name), { isRequired: true });
}
