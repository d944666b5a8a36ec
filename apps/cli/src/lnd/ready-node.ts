import { tryReadText } from "@leaderlab/files";
import type { LndConfig, LndNode, WalletState } from "@leaderlab/lnd-node";
import { toGrpcHost } from "@leaderlab/rpc";

const flagName = "--ready-file";

/**
 * Extracts `--ready-file`, which lnd does not have, from the arguments. Sets `problem` if its value
 * is missing.
 */
export function splitReadyFile(argv: readonly string[]): {
  readonly flags: readonly string[];
  readonly readyPath?: string;
  readonly problem?: string;
} {
  const index = argv.findIndex((text) => text === flagName || text.startsWith(`${flagName}=`));
  const argument = argv[index];
  if (argument === undefined) return { flags: argv };
  const hasSeparateValue = argument === flagName;
  const readyPath = hasSeparateValue ? argv[index + 1] : argument.slice(flagName.length + 1);
  const flags = argv.toSpliced(index, hasSeparateValue ? 2 : 1);
  return readyPath === undefined || readyPath === "" || readyPath.startsWith("--")
    ? { flags, problem: `${flagName} takes the path of a file` }
    : { flags, readyPath };
}

/**
 * Reports whether a node is ready for clients: it is serving, is configured to stay in `state`, or
 * needs its wallet created or unlocked.
 */
export function isReady(state: WalletState, { knobs, wallet }: LndConfig): boolean {
  if (state === "SERVER_ACTIVE" || state === knobs.holdIn) return true;
  const unlocksAutomatically = wallet.noSeedBackup || wallet.unlockPasswordFile !== "";
  return (state === "NON_EXISTING" || state === "LOCKED") && !unlocksAutomatically;
}

/** Returns the connection details for a node's ready file. */
export function describeNode(node: LndNode, { tls, macaroons, rest }: LndConfig): object {
  const macaroonPath = macaroons.paths.admin;
  const [rpcAddress = null] = node.rpcAddresses;
  const [restAddress] = node.restAddresses;
  return {
    state: node.state,
    grpcHost: rpcAddress && toGrpcHost(rpcAddress),
    restUrl: restAddress === undefined ? null : `http${rest.isTls ? "s" : ""}://${restAddress}`,
    certPath: tls.certPath,
    cert: tryReadText(tls.certPath, "utf8"),
    macaroonPath,
    macaroon: tryReadText(macaroonPath, "hex"),
  };
}
