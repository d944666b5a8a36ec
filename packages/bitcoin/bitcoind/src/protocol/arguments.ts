import { addressToScript } from "@leaderlab/ledger";
import { formatJson, isJsonObject, JsonNumber } from "./json.ts";
import { notSimulated, RpcError } from "./rpc-error.ts";
import {
  formatUsage,
  listNamedOptions,
  listParameters,
  type MethodName,
  type namedOptions,
  type Parameter,
  type signatures,
} from "./signatures.ts";

interface ValueByType {
  readonly string: string;
  readonly number: number;
  readonly bool: boolean;
  readonly verbosity: number;
  readonly array: readonly unknown[];
  readonly object: Readonly<Record<string, unknown>>;
  /** Read it with `readAmount`, which needs the number of decimals. */
  readonly amount: unknown;
}

type FirstName<Key> = Key extends `${infer Name}|${string}`
  ? Name
  : Key extends `${infer Name}?`
    ? Name
    : Key;

/** The checked arguments of a method, by name. */
export type Arguments<M extends MethodName, S = (typeof signatures)[M]> = {
  readonly [Key in keyof S as FirstName<Key>]:
    | ValueByType[S[Key] & keyof ValueByType]
    | (Key extends `${string}?` ? undefined : never);
};

/** A request's `params`. */
export type Params = readonly unknown[] | Readonly<Record<string, unknown>>;

/** Checks a request's arguments. Throws an RpcError. Mirrors: RPCHelpMan::HandleRequest. */
export function bindArguments<M extends MethodName>(method: M, params: Params): Arguments<M> {
  const parameters = listParameters(method);
  const values = isJsonObject(params)
    ? toPositional(parameters, nestOptions(method, params))
    : params;
  const required = parameters.findLastIndex(({ isOptional }) => !isOptional) + 1;
  if (values.length < required || values.length > parameters.length) {
    throw new RpcError("misc", formatUsage(method));
  }
  const mismatches = parameters.flatMap(({ names, type, isOptional }, index) => {
    const actual = typeName(values[index]);
    if (actual === type || type === "amount" || type === "verbosity") return [];
    if (isOptional && actual === "null") return [];
    return [[`Position ${index + 1} (${names.join("|")})`, describeMismatch(actual, type)]];
  });
  if (mismatches.length > 0) {
    throw new RpcError(
      "type",
      `Wrong type passed:\n${formatJson(Object.fromEntries(mismatches), 4)}`,
    );
  }
  const entries = parameters.map(({ names: [name], type }, index) => {
    const value = values[index] ?? undefined;
    const isInteger = value !== undefined && (type === "number" || type === "verbosity");
    return [name, isInteger ? readInteger(value) : value];
  });
  return Object.fromEntries(entries);
}

/** Moves the options that were passed by name into the parameter `options`. */
function nestOptions(method: MethodName, named: Readonly<Record<string, unknown>>) {
  const names = listNamedOptions(method).flatMap((option) => option.names);
  const { options = [], others = [] } = Object.groupBy(Object.entries(named), ([name]) =>
    names.includes(name) ? "options" : "others",
  );
  const [first] = options;
  if (first === undefined) return named;
  if ("options" in named)
    throw new RpcError(
      "invalidParameter",
      `Parameter options conflicts with parameter ${first[0]}`,
    );
  return { ...Object.fromEntries(others), options: Object.fromEntries(options) };
}

/** Checks the members of a method's parameter `options`, and returns them. Throws an RpcError. */
export function readOptions<M extends keyof typeof namedOptions>(
  method: M,
  options: Readonly<Record<string, unknown>> = {},
): Arguments<M, (typeof namedOptions)[M]> {
  const entries = Object.entries(options).map(([key, value]) => {
    const option = listNamedOptions(method).find(({ names }) => names.includes(key));
    if (option === undefined) throw new RpcError("type", `Unexpected key ${key}`);
    const [{ names, type }, actual] = [option, typeName(value)];
    if (actual !== type && actual !== "null" && type !== "amount")
      throw new RpcError(
        "type",
        `JSON value of type ${actual} for field ${key} is not of expected type ${type}`,
      );
    return [
      names[0],
      actual === "number" && type === "number" ? readInteger(value) : (value ?? undefined),
    ];
  });
  return Object.fromEntries(entries);
}

/** Mirrors: Bitcoin Core transformNamedArguments. */
function toPositional(
  parameters: readonly Parameter[],
  named: Readonly<Record<string, unknown>>,
): readonly unknown[] {
  const { args } = named;
  const values = Array.isArray(args) ? [...args] : [];
  const positionalCount = values.length;
  for (const [name, value] of Object.entries(named)) {
    if (name === "args") continue;
    const index = parameters.findIndex(({ names }) => names.includes(name));
    if (index < 0) throw new RpcError("invalidParameter", `Unknown named parameter ${name}`);
    if (index < positionalCount) {
      throw new RpcError(
        "invalidParameter",
        `Parameter ${name} specified twice both as positional and named argument`,
      );
    }
    values[index] = value;
  }
  return values;
}

function typeName(value: unknown): string {
  if (value === undefined || value === null) return "null";
  if (value instanceof JsonNumber) return "number";
  if (Array.isArray(value)) return "array";
  return typeof value === "boolean" ? "bool" : typeof value;
}

function describeMismatch(actual: string, expected: string): string {
  return `JSON value of type ${actual} is not of expected type ${expected}`;
}

/** Checks that an element of an array is a string. Throws an RpcError. */
export function readString(value: unknown): string {
  if (typeof value === "string") return value;
  throw new RpcError("type", describeMismatch(typeName(value), "string"));
}

/** Returns the scripts of addresses, which must be valid and distinct. Throws an RpcError. */
export function readAddresses(addresses: readonly unknown[]): readonly string[] {
  const scripts = new Set<string>();
  for (const address of addresses.map(readString)) {
    const script = addressToScript(address);
    if (script === undefined)
      throw new RpcError("invalidAddressOrKey", `Invalid Bitcoin address: ${address}`);
    if (scripts.has(script))
      throw new RpcError("invalidParameter", `Invalid parameter, duplicated address: ${address}`);
    scripts.add(script);
  }
  return [...scripts];
}

const maxTextLength = 1000;

/** Limits the length of a text that is stored. Throws an RpcError. */
export function checkLength(text: string | undefined, name: string): void {
  if ((text?.length ?? 0) > maxTextLength)
    throw notSimulated(`a ${name} of more than ${maxTextLength} characters`);
}

/** Reads a 32-bit integer, or a boolean as 0 or 1. Throws an RpcError. */
export function readInteger(value: unknown): number {
  if (typeof value === "boolean") return Number(value);
  if (!(value instanceof JsonNumber))
    throw new RpcError("type", describeMismatch(typeName(value), "number"));
  const number = Number(value.text);
  if (/^-?\d+$/.test(value.text) && number === (number | 0)) return number;
  throw new RpcError("misc", "JSON integer out of range");
}

/** Reads an integer of up to 18 digits. Throws an RpcError. */
export function readInteger64(value: unknown): bigint {
  if (!(value instanceof JsonNumber))
    throw new RpcError("type", describeMismatch(typeName(value), "number"));
  if (/^-?\d{1,18}$/.test(value.text)) return BigInt(value.text);
  throw new RpcError("misc", "JSON integer out of range");
}

/** The satoshis that will ever exist. */
export const maxMoney = 2_100_000_000_000_000n;
const maxDigits = 18;

/**
 * Converts a decimal number or string to an integer with `decimals` implied places. Throws an
 * RpcError. Mirrors: Bitcoin Core AmountFromValue.
 */
export function readAmount(value: unknown, decimals = 8): bigint {
  const text = value instanceof JsonNumber ? value.text : value;
  if (typeof text !== "string") throw new RpcError("type", "Amount is not a number or string");
  const [, sign, whole, fraction = "", exponent = "0"] =
    /^(-?)(0|[1-9]\d{0,30})(?:\.(\d{1,60}))?(?:[eE]([+-]?\d{1,2}))?$/.exec(text) ?? [];
  const invalid = new RpcError("type", "Invalid amount");
  if (whole === undefined) throw invalid;
  const shift = decimals + Number(exponent) - fraction.length;
  const [digits, scale] = [BigInt(whole + fraction), 10n ** BigInt(Math.abs(shift))];
  if (shift < 0 && digits % scale !== 0n) throw invalid;
  const amount = shift < 0 ? digits / scale : digits * scale;
  if (String(amount).length > maxDigits) throw invalid;
  if (amount > maxMoney || (sign === "-" && amount > 0n))
    throw new RpcError("type", "Amount out of range");
  return amount;
}

/** Checks a block hash or transaction ID. Mirrors: Bitcoin Core ParseHashV. */
export function readHash(text: string, name: string): string {
  if (/^[\da-f]{64}$/i.test(text)) return text.toLowerCase();
  const problem =
    text.length === 64
      ? `hexadecimal string (not '${text}')`
      : `of length 64 (not ${text.length}, for '${text}')`;
  throw new RpcError("invalidParameter", `${name} must be ${problem}`);
}

const maxConfTarget = 1008;

/** Checks the two arguments that ask for a fee estimate. */
export function checkEstimateRequest(target: number | undefined, mode: string | undefined): void {
  if (target !== undefined && (target < 1 || target > maxConfTarget)) {
    throw new RpcError(
      "invalidParameter",
      `Invalid conf_target, must be between 1 and ${maxConfTarget}`,
    );
  }
  if (mode !== undefined && !/^(unset|economical|conservative)$/i.test(mode)) {
    throw new RpcError(
      "invalidParameter",
      'Invalid estimate_mode parameter, must be one of: "unset", "economical", "conservative"',
    );
  }
}
