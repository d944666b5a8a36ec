import { type LndConfig, parseLndConfig } from "@leaderlab/lnd-node";
import { maskMessage } from "@leaderlab/text";
import { OptionError } from "../messages/lab-error.ts";
import { isNativeSqlFlag } from "./database-options.ts";
import type { LabSettings } from "./lab-settings.ts";

/** Flags that name one wallet's files. Wallets that shared them would overwrite each other's. */
const pathFlags = /^(lnddir|datadir|b|tls(cert|key)path|.*macaroonpath|backupfilepath)$/;
/** Further flags for what a lab folder determines. */
const storedFlags =
  /^(configfile|C|(rpc|rest)listen|norest|noseedbackup|wallet-unlock-.*|db\.backend|cluster\..*|bitcoin\.(mainnet|testnet4?|simnet|signet)|sim\.lightning-network)$/;

/** Flags that stand in for those with which the lab chooses a node's database. */
const databaseFlags = {
  bolt: [],
  etcd: ["--db.backend=etcd", "--db.etcd.host=127.0.0.1"],
  postgres: ["--db.backend=postgres", "--db.postgres.dsn=postgres://127.0.0.1"],
} as const;

type Backend = keyof typeof databaseFlags;

/** Returns the `--db.backend` of a lab's nodes. That of a peer is always bolt. */
function getBackend({ nodes, postgres, dir, hasFence }: LabSettings): Backend {
  if (postgres !== undefined) return "postgres";
  return nodes === 0 || dir !== undefined || hasFence ? "bolt" : "etcd";
}

/**
 * Returns the lab's lnd flags for a peer. It is on bolt even if the nodes use native SQL, and so
 * has no offers either.
 */
export function listPeerFlags({ lndFlags, postgres, real }: LabSettings): readonly string[] {
  const needsSql = (flag: string) =>
    isNativeSqlFlag(flag) || flag.startsWith("--protocol.bolt12-offers");
  return postgres || real ? lndFlags.filter((flag) => !needsSql(flag)) : lndFlags;
}

/**
 * Parses the lnd flags with which a lab starts, or those of one node or peer. Throws an OptionError if
 * lnd would reject them, or if they cannot apply to this lab.
 */
export function checkLndFlags(
  settings: LabSettings,
  folder: string,
  scope: "lab" | "node" | "peer" = "lab",
): LndConfig {
  const { lndFlags, dir, network } = settings;
  for (const flag of lndFlags) {
    const [, long, short] = /^--([\w.-]+)|^-(.)/.exec(flag) ?? [];
    const name = long ?? short ?? "";
    const text = long === undefined ? `-${name}` : `--${name}`;
    const isOwnDsn = name === "db.postgres.dsn" && settings.postgres !== undefined;
    if (dir !== undefined && (pathFlags.test(name) || storedFlags.test(name) || isOwnDsn)) {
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
  const parsed = parseFlags(lndFlags, folder, scope === "peer" ? "bolt" : getBackend(settings));
  if (parsed.outcome === "config") {
    if (parsed.refusals.length === 0) return parsed.config;
    throw new OptionError(parsed.refusals.map((message) => `lnd's ${message}`).join(" "));
  }
  const reason = maskMessage(parsed.stderr.at(-1) ?? "it exits at once with them", lndFlags);
  if (scope === "peer" || settings.nodes === 0 || !reason.includes("cannot use native SQL"))
    throw new OptionError(`lnd rejects its flags: ${reason}`);
  throw new OptionError(
    (spell) => `lnd rejects its flags unless the lab has ${spell("db", "postgres")}: ${reason}`,
  );
}

/** Returns a notice for each of a lab's lnd flags that is accepted, but has no effect here. */
export function listFlagNotices(settings: LabSettings, folder: string): readonly string[] {
  if (settings.real !== undefined) return [];
  const parsed = parseFlags(settings.lndFlags, folder, getBackend(settings));
  const ignored = (settings.ignoredLndFlags ?? []).map(
    (flag) => `the lab was stored with ${flag}, which is not simulated. Its nodes run without it.`,
  );
  return [...ignored, ...(parsed.outcome === "config" ? parsed.notices : [])];
}

/** Returns those of a stored lab's flags that a new lab would refuse. */
export function findRefusedFlags(flags: readonly string[], folder: string): readonly string[] {
  // Each flag is parsed alone, so an estimator's setting has to select its estimator.
  return [...new Set(flags)].filter((flag) => {
    const estimator = flag.startsWith("--routerrpc.bimodal.") ? "bimodal" : "apriori";
    const parsed = parseFlags([`--routerrpc.estimator=${estimator}`, flag], folder, "bolt");
    return parsed.outcome === "config" && parsed.refusals.length > 0;
  });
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

function parseFlags(flags: readonly string[], folder: string, backend: Backend) {
  const labFlags = [`--lnddir=${folder}`, "--bitcoin.regtest", ...databaseFlags[backend]];
  return parseLndConfig([...labFlags, ...flags]);
}
