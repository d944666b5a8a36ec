import { goJoinPath, goReadError } from "@leaderlab/golang";
import { cleanAndExpandPath } from "@leaderlab/lnd-node/clean-path";
import type { ReadMacaroon } from "./bound-macaroon.ts";
import type { ConnectionOptions } from "./connection.ts";
import type { FlagValues } from "./flag.ts";
import { networks } from "./global-flags.ts";
import type { LncliTerminal } from "./lncli-terminal.ts";
import { LncliError, lncliTexts } from "./lncli-texts.ts";
import { parseRpcServer } from "./rpc-server.ts";

/** What `connectionOptions` needs in addition to the flags. */
export interface ConnectionDeps extends Pick<LncliTerminal, "env" | "clock" | "machine"> {
  /** Omitted for commands that need no macaroon. */
  readonly readMacaroon?: ReadMacaroon | undefined;
}

/**
 * Builds the connection options from the global flags, reading the certificate and the macaroon.
 * Throws LncliError, with checks in the same order as lncli's. Mirrors: lncli getClientConn,
 * profileFromContext, extractPathArgs.
 */
export function connectionOptions(flags: FlagValues, deps: ConnectionDeps): ConnectionOptions {
  const { machine } = deps;
  for (const name of ["profile", "socksproxy"]) {
    if (flags.isSet(name)) throw optionsError(lncliTexts.notSimulated(`--${name}`));
  }
  const environment = machine.environment(deps.env);
  const expandFlagPath = (name: string) => cleanAndExpandPath(flags.string(name), environment);
  const network = flags.string("network").toLowerCase();
  if (!networks.some((candidate) => candidate === network)) {
    throw optionsError(lncliTexts.unknownNetwork(network));
  }
  const folder = expandFlagPath("lnddir");
  const isDefaultFolder = folder === environment.appDir("lnd");
  const certificatePath = isDefaultFolder
    ? expandFlagPath("tlscertpath")
    : goJoinPath(folder, "tls.cert");
  const isPlaintext = flags.boolean("insecure");
  const certificate =
    isPlaintext || certificatePath === "" ? undefined : readCertificate(certificatePath, machine);
  const metadata = readMetadata(flags.list("metadata"));
  const macaroonPath =
    expandFlagPath("macaroonpath") ||
    goJoinPath(folder, "data", "chain", "bitcoin", network, "admin.macaroon");
  const readMacaroon = flags.boolean("no-macaroons") ? undefined : deps.readMacaroon;
  const macaroon = readMacaroon?.(macaroonPath, machine.files);
  if (certificate !== undefined && !machine.hasCertificate(certificate)) {
    throw new LncliError(lncliTexts.invalidCertificate);
  }
  return {
    server: parseRpcServer(flags.string("rpcserver")),
    tls: isPlaintext ? undefined : certificate === undefined ? {} : { ca: certificate },
    metadata:
      macaroon === undefined ? metadata : { ...metadata, macaroon: macaroon(flags, deps.clock) },
  };
}

function optionsError(reason: string): LncliError {
  return new LncliError(lncliTexts.globalOptions(reason));
}

function readCertificate(path: string, { files }: LncliTerminal["machine"]): Buffer {
  try {
    return files.read(path);
  } catch (error) {
    throw optionsError(lncliTexts.unreadableCertificate(goReadError(path, error)));
  }
}

function readMetadata(pairs: readonly string[]): Record<string, string> {
  return Object.fromEntries(
    pairs.map((pair) => {
      const [key = "", value, ...extra] = pair.split(":");
      if (value === undefined || extra.length > 0) throw optionsError(lncliTexts.invalidMetadata);
      return [key, value] as const;
    }),
  );
}
