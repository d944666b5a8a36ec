/** Validates the counterparty's arguments, which may come from JSON or from untyped code. */

import type { InjectedFailure } from "@leaderlab/lnd-lightning";
import { quoteValue } from "@leaderlab/text";
import { CounterpartyError } from "./errors.ts";

/** All the satoshis that will ever exist. */
export const maxSatoshis = 21e14;
/** The longest description that fits into a BOLT 11 invoice. */
export const maxDescriptionBytes = 639;

const failureNames = [
  "no_route",
  "timeout",
  "insufficient_balance",
  "incorrect_payment_details",
  "error",
  "canceled",
];

/** Returns the error for an argument that is not what was `expected`. */
export function invalidArgument(name: string, value: unknown, expected: string): CounterpartyError {
  return new CounterpartyError("invalid", `${name} is ${quoteValue(value)}; expected ${expected}`);
}

export function requireInteger(name: string, value: unknown, min: number, max: number): number {
  if (Number.isInteger(value) && Number(value) >= min && Number(value) <= max) return Number(value);
  throw invalidArgument(name, value, `a whole number from ${min} to ${max}`);
}

/**
 * Returns an amount that has one option in satoshis and one in millisatoshis, or undefined if
 * neither is set.
 */
export function readMsat<Options>(
  options: Options,
  [satName, msatName]: readonly [keyof Options & string, keyof Options & string],
  { minMsat = 0, maxMsat = maxSatoshis * 1000 } = {},
): bigint | undefined {
  const [sat, msat] = [options[satName], options[msatName]];
  if (sat !== undefined && msat !== undefined)
    throw new CounterpartyError("invalid", `pass either ${satName} or ${msatName}, not both`);
  if (msat !== undefined)
    return BigInt(requireInteger(msatName, msat, minMsat, Math.min(maxMsat, 2 ** 53 - 1)));
  if (sat === undefined) return undefined;
  const [min, max] = [Math.ceil(minMsat / 1000), Math.floor(maxMsat / 1000)];
  return BigInt(requireInteger(satName, sat, min, max)) * 1000n;
}

export function requireString(name: string, value: unknown): string {
  if (typeof value === "string") return value;
  throw invalidArgument(name, value, "a string");
}

export function requireOneOf<Name extends string>(
  name: string,
  value: unknown,
  names: readonly Name[],
): Name {
  if (names.includes(value as Name)) return value as Name;
  throw invalidArgument(name, value, `one of ${names.join(", ")}`);
}

/** Converts `no_route`, `no-route` or `FAILURE_REASON_NO_ROUTE` to the last of these, and `stuck` to `IN_FLIGHT`. */
export function parseFailure(reason: unknown): InjectedFailure | "IN_FLIGHT" {
  const name = requireString("reason", reason)
    .toLowerCase()
    .replaceAll("-", "_")
    .replace(/^failure_reason_/, "");
  if (name === "stuck") return "IN_FLIGHT";
  if (failureNames.includes(name)) return `FAILURE_REASON_${name.toUpperCase()}` as InjectedFailure;
  throw invalidArgument("reason", reason, `one of ${failureNames.join(", ")}, stuck`);
}
