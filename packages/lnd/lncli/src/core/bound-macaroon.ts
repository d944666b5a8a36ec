import type { Clock } from "@leaderlab/clock";
import { goReadError } from "@leaderlab/golang";
import type { Files } from "@leaderlab/lnd-node";
import { parseIp } from "@leaderlab/lnd-node/ip-address";
import {
  addCaveat,
  LndError,
  type Macaroon,
  parseMacaroon,
  serialiseMacaroon,
} from "@leaderlab/lnd-node/macaroon";
import type { FlagValues } from "./flag.ts";
import { LncliError, lncliTexts } from "./lncli-texts.ts";

/**
 * Reads a macaroon file and returns a function that produces the hex-encoded macaroon to send. That
 * function adds a short expiry and, with `--macaroonip`, an IP caveat. Both functions throw
 * LncliError.
 */
export type ReadMacaroon = (
  path: string,
  files: Pick<Files, "read">,
) => (flags: FlagValues, clock: Pick<Clock, "unixNow">) => string;

/**
 * Mirrors: lncli profileFromContext, getClientConn. Deviates: a macaroon in the old V1 format is
 * rejected here, whereas lncli sends it for lnd to reject.
 */
export const readMacaroon: ReadMacaroon = (path, files) => {
  const macaroon = loadMacaroon(path, files);
  return (flags, clock) => {
    const name = flags.string("macfromjar");
    if (flags.isSet("macfromjar") && name !== path.slice(path.lastIndexOf("/") + 1)) {
      throw new LncliError(lncliTexts.macaroonNotInJar(name));
    }
    const constrained = buildCallCaveats(flags, clock).reduce(addCaveat, macaroon);
    return serialiseMacaroon(constrained).toString("hex");
  };
};

function loadMacaroon(path: string, files: Pick<Files, "read">): Macaroon {
  const optionsError = (reason: string) => new LncliError(lncliTexts.globalOptions(reason));
  let bytes: Buffer;
  try {
    bytes = files.read(path);
  } catch (error) {
    throw optionsError(lncliTexts.unreadableMacaroon(goReadError(path, error)));
  }
  try {
    return parseMacaroon(bytes);
  } catch (error) {
    if (!(error instanceof LndError)) throw error;
    throw optionsError(lncliTexts.undecodableMacaroon(error.message));
  }
}

function buildCallCaveats(flags: FlagValues, clock: Pick<Clock, "unixNow">): readonly string[] {
  const address = flags.string("macaroonip");
  if (address !== "" && parseIp(address) === undefined)
    throw new LncliError(lncliTexts.invalidMacaroonIp);
  const expiryMs = clock.unixNow() + Number(flags.integer("macaroontimeout")) * 1000;
  return [
    `time-before ${new Date(Math.min(Math.max(expiryMs, 0), maxExpiryMs)).toISOString()}`,
    ...(address === "" ? [] : [`ipaddr ${address}`]),
  ];
}

/** The latest expiry that can be written with a four-digit year. */
const maxExpiryMs = Date.UTC(9999, 11, 31);
