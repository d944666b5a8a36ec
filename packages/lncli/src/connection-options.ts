import { goJoinPath, goReadError } from "@leaderlab/golang";
import { cleanAndExpandPath } from "@leaderlab/lnd-sim/clean-path";
import type { ReadMacaroon } from "./bound-macaroon.ts";
import type { ConnectionOptions } from "./connection.ts";
import type { FlagValues } from "./flag.ts";
import { networks } from "./global-flags.ts";
import type { LncliTerminal } from "./lncli-terminal.ts";
import { LncliError, lncliTexts } from "./lncli-texts.ts";
import { parseRpcServer } from "./rpc-server.ts";

/** What the options are built from, besides the flags. */
export interface ConnectionNeeds extends Pick<LncliTerminal, "env" | "clock" | "machine"> {
  /** Left out for a command whose calls need no macaroon. */
  readonly readMacaroon?: ReadMacaroon | undefined;
}

/**
 * Reads the certificate and the macaroon that the global flags name. Throws LncliError. The order of the checks is
 * lncli's. Mirrors: lncli getClientConn, profileFromContext, extractPathArgs.
 */
export function connectionOptions(flags: FlagValues, needs: ConnectionNeeds): ConnectionOptions {
  const { machine } = needs;
  for (const name of ["profile", "socksproxy"]) {
    if (flags.isSet(name)) throw optionsError(lncliTexts.notSimulated(`--${name}`));
  }
  const environment = machine.environment(needs.env);
  const pathOf = (name: string) => cleanAndExpandPath(flags.string(name), environment);
  const network = flags.string("network").toLowerCase();
  if (!networks.some((known) => known === network)) {
    throw optionsError(lncliTexts.unknownNetwork(network));
  }
  const folder = pathOf("lnddir");
  const isDefaultFolder = folder === environment.appDir("lnd");
  const certificatePath = isDefaultFolder ? pathOf("tlscertpath") : goJoinPath(folder, "tls.cert");
  const isPlain = flags.boolean("insecure");
  const certificate =
    isPlain || certificatePath === "" ? undefined : read(certificatePath, machine);
  const metadata = readMetadata(flags.list("metadata"));
  const macaroonPath =
    pathOf("macaroonpath") ||
    goJoinPath(folder, "data", "chain", "bitcoin", network, "admin.macaroon");
  const readMacaroon = flags.boolean("no-macaroons") ? undefined : needs.readMacaroon;
  const macaroon = readMacaroon?.(macaroonPath, machine.files);
  if (certificate !== undefined && !machine.hasCertificate(certificate)) {
    throw new LncliError(lncliTexts.invalidCertificate);
  }
  return {
    server: parseRpcServer(flags.string("rpcserver")),
    tls: isPlain ? undefined : certificate === undefined ? {} : { ca: certificate },
    metadata:
      macaroon === undefined ? metadata : { ...metadata, macaroon: macaroon(flags, needs.clock) },
  };
}

function optionsError(reason: string): LncliError {
  return new LncliError(lncliTexts.globalOptions(reason));
}

function read(path: string, { files }: LncliTerminal["machine"]): Buffer {
  try {
    return files.read(path);
  } catch (error) {
    throw optionsError(lncliTexts.unreadableCertificate(goReadError(path, error)));
  }
}

function readMetadata(pairs: readonly string[]): Record<string, string> {
  return Object.fromEntries(
    pairs.map((pair) => {
      const [key = "", value, ...more] = pair.split(":");
      if (value === undefined || more.length > 0) throw optionsError(lncliTexts.invalidMetadata);
      return [key, value] as const;
    }),
  );
}
