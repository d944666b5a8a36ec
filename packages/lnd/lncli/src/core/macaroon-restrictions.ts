import type { Clock } from "@leaderlab/clock";
import { parseIp } from "@leaderlab/lnd-node/ip-address";
import type { FlagValues } from "./flag.ts";
import { LncliError, lncliTexts } from "./lncli-texts.ts";

/**
 * Returns the caveats for `--timeout`, `--ip_address` and the `--custom_caveat_*` flags. Throws
 * LncliError. Mirrors: lncli applyMacaroonConstraints.
 */
export function buildCaveats(flags: FlagValues, clock: Pick<Clock, "unixNow">): readonly string[] {
  return [...timeoutCaveat(flags, clock), ...ipCaveat(flags), ...customCaveat(flags)];
}

/** The latest expiry that can be written with a four-digit year. */
const maxExpiryMs = Date.UTC(9999, 11, 31);

function timeoutCaveat(flags: FlagValues, clock: Pick<Clock, "unixNow">): readonly string[] {
  if (!flags.isSet("timeout")) return [];
  const seconds = BigInt.asIntN(64, flags.unsigned("timeout"));
  if (seconds <= 0n) throw new LncliError(lncliTexts.notPositiveTimeout);
  const expiry = new Date(Math.min(clock.unixNow() + Number(seconds) * 1000, maxExpiryMs));
  return [`time-before ${expiry.toISOString().replace(/\.?0*Z$/, "Z")}`];
}

function ipCaveat(flags: FlagValues): readonly string[] {
  if (!flags.isSet("ip_address")) return [];
  const address = flags.string("ip_address");
  if (parseIp(address) === undefined) throw new LncliError(lncliTexts.unparsableIp(address));
  return [`ipaddr ${address}`];
}

function customCaveat(flags: FlagValues): readonly string[] {
  if (!flags.isSet("custom_caveat_name")) return [];
  const name = flags.string("custom_caveat_name");
  if (/\s/.test(name)) throw new LncliError(lncliTexts.spaceInCaveatName);
  if (name === "") throw new LncliError(lncliTexts.invalidCaveatName);
  if (!flags.isSet("custom_caveat_condition")) return [`lnd-custom ${name}`];
  const condition = flags.string("custom_caveat_condition");
  if (/\s/.test(condition)) throw new LncliError(lncliTexts.spaceInCaveatCondition);
  if (condition === "") throw new LncliError(lncliTexts.invalidCaveatCondition);
  return [`lnd-custom ${name} ${condition}`];
}
