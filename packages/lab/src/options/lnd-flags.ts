import { type LndConfig, parseLndConfig } from "@leaderlab/lnd-sim";
import { maskMessage } from "@leaderlab/options";
import { OptionError } from "../messages/lab-error.ts";
import type { LabSettings } from "./lab-settings.ts";

/** Flags that name one wallet's files. Wallets that shared them would overwrite each other's. */
const pathFlags = /^(lnddir|datadir|b|tls(cert|key)path|.*macaroonpath|backupfilepath)$/;
/** Further flags for what a lab folder determines. */
const storedFlags =
  /^(configfile|C|(rpc|rest)listen|norest|noseedbackup|wallet-unlock-.*|db\.backend|cluster\..*|bitcoin\.(mainnet|testnet4?|simnet|signet)|sim\.lightning-network)$/;

/**
 * Parses the lnd flags that every node and peer gets. Throws an OptionError if lnd would reject them,
 * or if they cannot apply to this lab.
 */
export function checkLndFlags({ lndFlags, dir, network }: LabSettings, folder: string): LndConfig {
  for (const flag of lndFlags) {
    const [, long, short] = /^--([\w.-]+)|^-(.)/.exec(flag) ?? [];
    const name = long ?? short ?? "";
    const text = long === undefined ? `-${name}` : `--${name}`;
    if (dir !== undefined && (pathFlags.test(name) || storedFlags.test(name))) {
      throw new OptionError(
        `lnd's ${text} cannot be used, because the lab sets it for each node. Leave it out.`,
      );
    }
    if (network.peers.length > 0 && pathFlags.test(name)) {
      throw new OptionError(
        (spell) =>
          `lnd's ${text} would make the nodes and peers share their files. Leave it out; to keep the files, use ${spell("dir")}.`,
      );
    }
  }
  const parsed = parseFlags(lndFlags, folder);
  if (parsed.outcome === "config") return parsed.config;
  throw new OptionError(
    `lnd rejects its flags: ${maskMessage(parsed.stderr.at(-1) ?? "it exits at once with them", lndFlags)}`,
  );
}

/** Returns a notice for each of these lnd flags that is accepted, but has no effect here. */
export function listFlagNotices(flags: readonly string[], folder: string): readonly string[] {
  const parsed = parseFlags(flags, folder);
  return parsed.outcome === "config" ? parsed.notices : [];
}

/** Whether a flag sets one of a node's files, ports or databases, which the lab determines. */
export function isSetByLab(flag: string): boolean {
  const [, long, short] = /^--([\w.-]+)|^-(.)/.exec(flag) ?? [];
  const name = long ?? short ?? "";
  return (
    pathFlags.test(name) ||
    storedFlags.test(name) ||
    /^db\.(etcd\.(host|namespace)|postgres\.dsn)$/.test(name)
  );
}

/** Adds `--externalip` unless the user has set an address, because apps often need a node's URI. */
export function withExternalIp(flags: readonly string[], index: number): readonly string[] {
  if (flags.some((flag) => flag.startsWith("--external"))) return flags;
  return [...flags, `--externalip=127.0.0.1:${9735 + index}`];
}

function parseFlags(flags: readonly string[], folder: string) {
  return parseLndConfig([`--lnddir=${folder}`, "--bitcoin.regtest", ...flags]);
}
