import { goQuote, goTrimSpace } from "@leaderlab/golang";
import { isInRange, parseIp, parseIpRange } from "../config/ip-address.ts";
import { LndError, macaroonReasons } from "../errors/index.ts";
import { parseRfcTime, RfcTimeError } from "./parse-rfc-time.ts";

/** The properties of a call that caveats are checked against. */
export interface CaveatContext {
  /** The current time in Unix milliseconds. */
  readonly nowUnixMs: number;
  /** The caller's IP address, without a port. */
  readonly peerIp: string;
  /** Returns whether an RPC middleware handles a custom caveat. Default: always false. */
  readonly hasMiddleware?: (caveat: string) => boolean;
}

/** Returns why a condition fails, or undefined if it holds. */
type CaveatCheck = (argument: string, context: CaveatContext) => string | undefined;

/**
 * The caveat conditions that lnd supports. Mirrors: lnd macaroons/constraints.go, macaroon-bakery
 * checkers.
 */
const checks: { readonly [condition: string]: CaveatCheck } = {
  "time-before": checkTime,
  ipaddr: (argument, { peerIp }) =>
    parseIp(argument) === parseIp(peerIp) ? undefined : macaroonReasons.otherIp,
  iprange: checkIpRange,
  declared: () => undefined,
  error: () => macaroonReasons.errorCaveat,
  "lnd-custom": checkCustom,
};

/** Checks a caveat's condition. Throws an `LndError` if it does not hold. */
export function checkCaveat(condition: string, context: CaveatContext): void {
  const quoted = goQuote(condition);
  if (condition === "") {
    throw new LndError("unparsableCaveat", quoted, macaroonReasons.emptyCaveat);
  }
  const space = condition.indexOf(" ");
  if (space === 0) throw new LndError("unparsableCaveat", quoted, macaroonReasons.spacedCaveat);
  const name = space < 0 ? condition : condition.slice(0, space);
  const argument = space < 0 ? "" : condition.slice(space + 1);
  const check = Object.hasOwn(checks, name) ? checks[name] : undefined;
  const reason = check === undefined ? macaroonReasons.unknownCaveat : check(argument, context);
  if (reason !== undefined) throw new LndError("caveatNotSatisfied", quoted, reason);
}

function checkTime(argument: string, { nowUnixMs }: CaveatContext): string | undefined {
  try {
    return nowUnixMs < parseRfcTime(argument) ? undefined : macaroonReasons.expired;
  } catch (error) {
    if (error instanceof RfcTimeError) return error.message;
    throw error;
  }
}

function checkIpRange(argument: string, { peerIp }: CaveatContext): string | undefined {
  const range = parseIpRange(argument);
  if (range === undefined) return macaroonReasons.invalidIpRange(argument);
  const ip = parseIp(peerIp);
  return ip !== undefined && isInRange(ip, range) ? undefined : macaroonReasons.otherIpRange;
}

/** A custom caveat is accepted only if an RPC middleware has registered for it. */
function checkCustom(argument: string, { hasMiddleware }: CaveatContext): string | undefined {
  if (argument !== goTrimSpace(argument)) return macaroonReasons.spacedCustomCaveat;
  if (argument === "") return macaroonReasons.emptyCustomCaveat;
  const [name = ""] = argument.split(" ");
  return hasMiddleware?.(name) ? undefined : macaroonReasons.noMiddleware(name);
}
