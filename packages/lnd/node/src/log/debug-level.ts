import type { LndRelease } from "@leaderlab/proto/lnd-history";
import { configTexts } from "../errors/config-texts.ts";

/** lnd's log levels, from the most verbose to none. */
export const debugLevels = ["trace", "debug", "info", "warn", "error", "critical", "off"] as const;

/** A level of lnd's log. */
export type DebugLevel = (typeof debugLevels)[number];

/** A parsed `--debuglevel`: the global level, and overrides for individual subsystems. */
export interface DebugLevels {
  readonly level: DebugLevel;
  readonly subsystems: Readonly<Record<string, DebugLevel>>;
}

/** lnd's subsystems, as v0.20.1 lists them for `--debuglevel=show`. */
const subsystems: readonly string[] = (
  "ACSM ARPC ATPL BLPT BRAR BTCN BTWL CHAC CHBU CHCL CHDB CHFD CHFT CHIO CHNF CHRE CLUS CMGR " +
  "CNCT CNFG CRTR DISC DRPC FNDG GRDB GRPH HLCK HSWC INVC IRPC LCHN LNWL LTND MSGX NANN NRPC " +
  "NTFN NTFR PEER PFSM PRNF PROM PRPC PYDB RPCC RPCP RPCS RPWL RRPC SGNR SPHX SQLB SQLD SRVR " +
  "SWPR TORC UTXN VRPC WLKT WTCL WTWR"
).split(" ");

/** Returns the subsystems of a release. Those before 0.20.1 are assumed to have the same. */
export function listSubsystems({ minor }: LndRelease): readonly string[] {
  return [
    ...subsystems,
    ...(minor >= 21 ? ["OMSG"] : []),
    ...(minor >= 22 ? ["B12H", "CHST", "REPM", "SRPC"] : []),
  ].sort();
}

const levelAbbreviations: { readonly [L in DebugLevel]: string } = {
  trace: "TRC",
  debug: "DBG",
  info: "INF",
  warn: "WRN",
  error: "ERR",
  critical: "CRT",
  off: "OFF",
};

/** Formats every subsystem's level as the DebugLevel RPC does: `ACSM=INF, ARPC=INF, …`. */
export function describeLevels(
  { level, subsystems: overrides }: DebugLevels,
  release: LndRelease,
): string {
  return listSubsystems(release)
    .map((name) => `${name}=${levelAbbreviations[overrides[name] ?? level]}`)
    .join(", ");
}

/** An invalid `--debuglevel`. The message is the one that lnd prints. */
export class DebugLevelError extends Error {
  override readonly name = "DebugLevelError";

  /** The part of the message after "the specified", which the DebugLevel RPC reuses. */
  get reason(): string {
    return this.message.replace(/^.*?the specified /s, "");
  }
}

/**
 * Parses `info`, `info,SRVR=debug` or `SRVR=debug,CLUS=trace`. Throws a `DebugLevelError` for
 * invalid input. Mirrors: lnd build.ParseAndSetDebugLevels.
 */
export function parseDebugLevels(text: string, release: LndRelease): DebugLevels {
  const validSubsystems = listSubsystems(release);
  const pairs = text.split(",");
  const first = pairs[0] ?? "";
  const hasGlobalLevel = !first.includes("=");
  const level = hasGlobalLevel ? toLevel(first) : "info";
  const overrides: Record<string, DebugLevel> = {};
  for (const pair of hasGlobalLevel ? pairs.slice(1) : pairs) {
    if (!pair.includes("=")) throw new DebugLevelError(configTexts.debugLevelPair(pair));
    const [subsystem = "", subsystemLevel = "", ...extra] = pair.split("=");
    if (extra.length > 0) throw new DebugLevelError(configTexts.debugLevelFormat(pair));
    if (!validSubsystems.includes(subsystem)) {
      throw new DebugLevelError(configTexts.debugSubsystem(subsystem, validSubsystems));
    }
    overrides[subsystem] = toLevel(subsystemLevel);
  }
  return { level, subsystems: overrides };
}

function toLevel(text: string): DebugLevel {
  const level = debugLevels.find((level) => level === text);
  if (level === undefined) throw new DebugLevelError(configTexts.debugLevel(text));
  return level;
}
