import { isSecretName } from "@leaderlab/secrets";
import { quoteInput } from "@leaderlab/text";

/**
 * Validates one argument and returns it in its normal form. `name` begins the error message, as in
 * `startLnd: seed`.
 */
export interface Rule<Value = unknown> {
  (value: unknown, name: string): Value;
  /** Whether the rule also runs when its option is missing. */
  readonly isRequired?: boolean;
  /** Whether `false` leaves the option out, as in `log: isVerbose && console.log`. */
  readonly isOmittedByFalse?: boolean;
}

const invalidArgument = { code: "LAB_INVALID_ARGUMENT" } as const;

/** Returns a TypeError that counts as a `LabError`. */
export function invalidType(message: string): TypeError {
  return Object.assign(new TypeError(message), invalidArgument);
}

/** Returns the error for an argument of the wrong type. */
export function wrongType(name: string, expected: string, value: unknown): TypeError {
  return invalidType(explain(name, expected, value));
}

/** Returns the error for an argument of the right type that is not among the allowed values. */
export function outOfRange(name: string, expected: string, value: unknown): RangeError {
  return Object.assign(new RangeError(explain(name, expected, value)), invalidArgument);
}

function explain(name: string, expected: string, value: unknown): string {
  if (value === undefined) return `${name} is missing. Pass ${expected}.`;
  const isSecret = typeof value === "string" && isSecretName(name);
  return `${name} must be ${expected}, not ${isSecret ? "the given text" : describe(value)}.`;
}

function describe(value: unknown): string {
  if (typeof value === "string") return quoteInput(value);
  if (typeof value === "bigint") return `${value}n`;
  if (typeof value === "function") return "a function";
  if (Array.isArray(value)) return "an array";
  if (value instanceof Promise) return "a promise (is an await missing?)";
  return typeof value === "object" && value !== null ? "an object" : String(value);
}
