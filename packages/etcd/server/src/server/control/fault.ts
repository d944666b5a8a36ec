import { is, type OptionTable } from "@leaderlab/options";
import type { MethodDefinition } from "@leaderlab/proto";
import { type StatusCode, statusCodes } from "@leaderlab/rpc";

/**
 * A fault in the gRPC and JSON traffic between clients and the server. By default it affects
 * requests, before they are executed. With `at: "response"`, it affects the responses of requests
 * that were executed. Each message of a stream is affected separately. A request that cannot be
 * decoded is not affected.
 *
 *     { method: "Put", code: "UNAVAILABLE", text: "etcdserver: leader changed", count: 1 }   fails the next put
 *     { method: "Put", at: "response", drop: true }                  puts succeed, but clients get no response
 *     { method: "LeaseKeepAlive", drop: true }                       keep-alives do not arrive: leases expire
 *     { method: "Watch", at: "response", hang: true }                no more events, until the fault is undone
 *     { delayMs: 200, rate: 0.1 }                                    one request in ten is slow
 */
export interface Fault {
  /**
   * The methods to affect: `Put`, `KV/Put`, `etcdserverpb.KV/Put` or `KV/*`. Default: all methods.
   */
  readonly method?: string;
  /** Whether to affect requests or responses. Default: "request". */
  readonly at?: "request" | "response";
  /** Delays the message by this long on the server's clock, before any other effect. */
  readonly delayMs?: number;
  /** Fails the call or stream with this status code. */
  readonly code?: StatusCode;
  /** The error message. Default: "injected fault". */
  readonly text?: string;
  /**
   * Holds messages until the fault is undone. A held message is discarded if its client cancels.
   */
  readonly hang?: boolean;
  /** Drops messages. A unary call then gets no response, and runs into the client's deadline. */
  readonly drop?: boolean;
  /** The probability that a message is affected, in (0, 1]. Default: 1. */
  readonly rate?: number;
  /** The maximum number of messages to affect. Default: unlimited. */
  readonly count?: number;
  /** Selects the clients to affect by their `host:port`. Default: all clients. */
  readonly matchesPeer?: (peer: string) => boolean;
}

/** The types of a fault's fields. `validateFault` checks their values. */
export const faultTable: OptionTable<Fault> = {
  method: is.string,
  at: is.oneOf(["request", "response"]),
  delayMs: is.signedMilliseconds,
  code: true,
  text: is.string,
  hang: is.boolean,
  drop: is.boolean,
  rate: is.number,
  count: is.number,
  matchesPeer: true,
};

/** Returns what is wrong with a fault, or undefined if it is valid. */
export function validateFault(fault: Fault): string | undefined {
  const { delayMs, code, text, hang = false, drop = false, rate = 1, count = 1 } = fault;
  const effectCount = [code !== undefined, hang, drop].filter(Boolean).length;
  if (effectCount === 0 && delayMs === undefined)
    return "expected one of code, delayMs, hang and drop";
  if (effectCount > 1) return "code, hang and drop exclude each other";
  // The range checks are negated, so that they also reject NaN.
  if (delayMs !== undefined && !(delayMs >= 0)) return `delayMs is ${delayMs}`;
  if (code !== undefined && (code === "OK" || !Object.hasOwn(statusCodes, code))) {
    return `code ${code} is not one of gRPC's`;
  }
  if (text !== undefined && code === undefined) return "text needs a code";
  if (!(rate > 0 && rate <= 1)) return `rate ${rate} is not in (0, 1]`;
  if (!Number.isInteger(count) || count < 1) return `count ${count} must be a positive integer`;
  if (fault.matchesPeer !== undefined && typeof fault.matchesPeer !== "function")
    return "matchesPeer must be a function";
  return undefined;
}

/** Returns the paths of the methods that a fault matches. */
export function matchMethods(
  { method = "*" }: Fault,
  servedMethods: readonly MethodDefinition[],
): ReadonlySet<string> {
  const pattern = method.replace(/^\//, "");
  const matches = (path: string) => {
    const [, packageName = "", service = "", name = ""] =
      /^\/(.*\.)?(\w+)\/(\w+)$/.exec(path) ?? [];
    const names = [name, "*"].flatMap((last) => [
      `${service}/${last}`,
      `${packageName}${service}/${last}`,
    ]);
    return ["*", name, ...names].includes(pattern);
  };
  return new Set(servedMethods.map(({ path }) => path).filter(matches));
}
