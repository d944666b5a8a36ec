import type { MethodDefinition } from "@leaderlab/proto";
import { type StatusCode, statusCodes } from "@leaderlab/rpc";

/**
 * A fault in the messages between clients and the server, over gRPC and JSON. It affects requests (which then have no
 * effect) or, with `at: "response"`, responses (of requests that took effect). In a stream each message is affected
 * separately.
 *
 *     { method: "Put", code: "UNAVAILABLE", text: "etcdserver: leader changed", count: 1 }   refuses the next put
 *     { method: "Put", at: "response", drop: true }                  puts succeed, but their clients never learn of it
 *     { method: "LeaseKeepAlive", drop: true }                       keep-alives do not arrive: leases expire
 *     { method: "Watch", at: "response", hang: true }                no more events, until the fault is undone
 *     { delayMs: 200, rate: 0.1 }                                    one request in ten is slow
 */
export interface Fault {
  /** `Put`, `KV/Put`, `etcdserverpb.KV/Put` or `KV/*`; default: every method. */
  readonly method?: string;
  /** Default "request". */
  readonly at?: "request" | "response";
  /** Waits this long, on the server's clock, before the rest. */
  readonly delayMs?: number;
  /** Refuses with this code, which also ends a stream. */
  readonly code?: StatusCode;
  /** The error text; default "injected fault". */
  readonly text?: string;
  /** Holds messages until the fault is undone. If the client gives up before, its message is withdrawn. */
  readonly hang?: boolean;
  /** Loses messages. A unary call is then never answered: its client waits until its own deadline. */
  readonly drop?: boolean;
  /** The probability for each message, above 0 and up to 1; default 1. */
  readonly rate?: number;
  /** The maximum number of affected messages; default: all until the fault is undone. */
  readonly count?: number;
}

/** Why a fault is invalid; undefined if it is valid. */
export function faultProblem(fault: Fault): string | undefined {
  const { delayMs, code, text, hang = false, drop = false, rate = 1, count = 1 } = fault;
  const endings = [code !== undefined, hang, drop].filter(Boolean).length;
  if (endings === 0 && delayMs === undefined) return "expected one of code, delayMs, hang and drop";
  if (endings > 1) return "code, hang and drop exclude each other";
  if (delayMs !== undefined && !(delayMs >= 0)) return `delayMs is ${delayMs}`;
  if (code !== undefined && (code === "OK" || !Object.hasOwn(statusCodes, code))) {
    return `code ${code} is not one of gRPC's`;
  }
  if (text !== undefined && code === undefined) return "text needs a code";
  if (!(rate > 0 && rate <= 1)) return `rate ${rate} is not in (0, 1]`;
  if (!Number.isInteger(count) || count < 1) return `count ${count} must be a positive integer`;
  return undefined;
}

/** The paths of the methods that a fault affects. */
export function methodsOf(
  { method = "*" }: Fault,
  served: readonly MethodDefinition[],
): ReadonlySet<string> {
  const wanted = method.replace(/^\//, "");
  const matches = (path: string) => {
    const [, packageName = "", service = "", name = ""] =
      /^\/(.*\.)?(\w+)\/(\w+)$/.exec(path) ?? [];
    const names = [name, "*"].flatMap((last) => [
      `${service}/${last}`,
      `${packageName}${service}/${last}`,
    ]);
    return ["*", name, ...names].includes(wanted);
  };
  return new Set(served.map(({ path }) => path).filter(matches));
}
