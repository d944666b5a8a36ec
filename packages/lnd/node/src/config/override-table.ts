import { parseGoDuration, toMs } from "@leaderlab/golang";
import { allMethodPermissions } from "../permissions/method-permissions.ts";
import { type WalletState, walletStates } from "../state/wallet-state.ts";
import { type FlagRow, type FlagType, type FlagValueByType, used } from "./flag-row.ts";

/** The definition of an override: its `--sim.*` flag, its default and its validation. */
export interface OverrideDefinition<
  Value = unknown,
  Name extends string = string,
  Type extends FlagType = FlagType,
> {
  readonly flag: FlagRow<Name, Type>;
  /** The default, which matches lnd's behaviour. */
  readonly defaultValue: Value;
  /** Describes the allowed JSON values. Completes the error message "NAME takes …". */
  readonly expected: string;
  isValid(json: unknown): boolean;
  /** Converts the flag's value. Throws an error that says what is allowed. */
  fromFlag(value: FlagValueByType[Type]): Value;
}

const choices = Object.keys(walletStates);
const maxMs = 24 * 3_600_000;

const isState = (value: unknown) => typeof value === "string" && choices.includes(value);
const isDuration = (value: unknown) =>
  typeof value === "number" && Number.isFinite(value) && value >= 0 && value <= maxMs;
const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value);
const isMethod = (value: unknown) =>
  typeof value === "string" &&
  [...allMethodPermissions().keys()].some((path) => listMethodNames(path).includes(value));

const methodName = "the name of an lnd method that needs a macaroon, such as SendPaymentV2";
const durationRange = "milliseconds from 0 to 86400000";

/** Defines an override whose value is a wallet state or null. */
function stateOrNull<const Name extends string>(name: Name, help: string) {
  return defineOverride(used(name, "string", help, { choices }), {
    defaultValue: null as WalletState | null,
    expected: `null or one of ${choices.join(", ")}`,
    isValid: (json) => json === null || isState(json),
    fromFlag: (state) => state as WalletState,
  });
}

/**
 * Every override of a simulated node. To add an override, define it here and read the setting where
 * it applies. It can then be set by its flag, over the API, and in scenarios.
 */
export const overrideTable = {
  /** The state in which the node stays, or null to start normally. */
  holdIn: stateOrNull("sim.hold-in", "Stay in this state"),
  /** The state in which the node exits with code 1 instead of moving on, or null for none. */
  failIn: stateOrNull("sim.fail-in", "Exit in this state"),
  /** An extra delay before the node leaves each state. */
  stateDelayMs: defineOverride(
    used("sim.delay", "[]string", "STATE:DURATION, how much longer to stay in a state; repeatable"),
    {
      defaultValue: {} as { readonly [S in WalletState]?: number },
      expected: `an object of ${durationRange}, by state`,
      isValid: (json) =>
        isRecord(json) && Object.entries(json).every(([key, ms]) => isState(key) && isDuration(ms)),
      fromFlag: (texts) => Object.fromEntries(texts.map(readStateDelay)),
    },
  ),
  /**
   * How long the database migration takes after the election. The node stays in WAITING_TO_START.
   */
  migrationMs: defineOverride(
    used(
      "sim.migration-time",
      "time.Duration",
      "Duration of a simulated database migration after the election",
    ),
    { defaultValue: 0, expected: durationRange, isValid: isDuration, fromFlag: milliseconds },
  ),
  /** GetInfo's synced_to_chain. */
  syncedToChain: defineOverride(used("sim.synced-to-chain", "bool", "GetInfo's synced_to_chain"), {
    defaultValue: false,
    expected: "true or false",
    isValid: (json) => typeof json === "boolean",
    fromFlag: (isSynced) => isSynced,
  }),
  /** GetInfo's block_height, or null to use the chain backend's. */
  blockHeight: defineOverride(used("sim.block-height", "uint32", "GetInfo's block_height"), {
    defaultValue: null as number | null,
    expected: "null or a whole number below 2^32",
    isValid: (json) =>
      json === null || (Number.isInteger(json) && Number(json) >= 0 && Number(json) < 2 ** 32),
    fromFlag: (height) => height,
  }),
  /**
   * The response delay by method (`GetInfo`, `Lightning.GetInfo`, or `*` for all). With null, calls
   * hang until the client gives up. Calls in progress are not affected.
   */
  callDelayMs: defineOverride(
    used("sim.rpc-delay", "[]string", "METHOD:DURATION or METHOD:hang, * for all; repeatable"),
    {
      defaultValue: {} as { readonly [method: string]: number | null },
      expected: `an object of ${durationRange}, or null for a call that hangs, by method`,
      isValid: (json) =>
        isRecord(json) && Object.values(json).every((ms) => ms === null || isDuration(ms)),
      fromFlag: (texts) => Object.fromEntries(texts.map(readCallDelay)),
    },
  ),
  /**
   * The method, such as `SendPaymentV2`, whose calls take effect but get no response, error or
   * status, or null for none. Calls in progress are not affected.
   */
  withholdReplies: defineOverride(
    used("sim.withhold-replies", "string", "Carry out the calls of this method, but never reply"),
    {
      defaultValue: null as string | null,
      expected: `null or ${methodName}`,
      isValid: (json) => json === null || isMethod(json),
      fromFlag(method) {
        if (isMethod(method)) return method;
        throw new Error(`expected ${methodName}`);
      },
    },
  ),
} as const;

/** Returns the names by which an override selects a path: `Lightning.GetInfo`, then `GetInfo`. */
export function listMethodNames(path: string): readonly string[] {
  const [, service = "", method = ""] = /^\/(?:\w+\.)*(\w+)\/(\w+)$/.exec(path) ?? [];
  return [`${service}.${method}`, method];
}

function defineOverride<Value, Name extends string, Type extends FlagType>(
  flag: FlagRow<Name, Type>,
  rest: Omit<OverrideDefinition<Value, Name, Type>, "flag">,
): OverrideDefinition<Value, Name, Type> {
  return { flag, ...rest };
}

function readStateDelay(text: string): readonly [string, number] {
  const [state, duration] = split(text);
  if (isState(state)) return [state, milliseconds(parseGoDuration(duration))];
  throw new Error(`STATE must be one of ${choices.join(", ")}`);
}

function readCallDelay(text: string): readonly [string, number | null] {
  const [method, duration] = split(text);
  if (!/^(\*|(\w+\.)?\w+)$/.test(method)) {
    throw new Error("METHOD must be a name such as GetInfo or Lightning.GetInfo, or *");
  }
  return [method, duration === "hang" ? null : milliseconds(parseGoDuration(duration))];
}

function split(text: string): readonly [string, string] {
  const colon = text.indexOf(":");
  return colon < 0 ? [text, ""] : [text.slice(0, colon), text.slice(colon + 1)];
}

function milliseconds(nanoseconds: bigint): number {
  const ms = toMs(nanoseconds);
  if (ms >= 0) return ms;
  throw new Error("the duration must not be negative");
}
