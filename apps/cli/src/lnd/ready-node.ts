import type { LndConfig, LndNode, WalletState } from "@leaderlab/lnd-sim";
import { tryReadText } from "../files/ready-file.ts";

const name = "--ready-file";

/**
 * Extracts `--ready-file`, which lnd does not have, from the arguments. Sets `problem` if its value
 * is missing.
 */
export function splitReadyFile(argv: readonly string[]): {
  readonly flags: readonly string[];
  readonly readyPath?: string;
  readonly problem?: string;
} {
  const index = argv.findIndex((text) => text === name || text.startsWith(`${name}=`));
  const given = argv[index];
  if (given === undefined) return { flags: argv };
  const isSeparate = given === name;
  const readyPath = isSeparate ? argv[index + 1] : given.slice(name.length + 1);
  const flags = argv.toSpliced(index, isSeparate ? 2 : 1);
  return readyPath === undefined || readyPath === "" || readyPath.startsWith("--")
    ? { flags, problem: `${name} takes the path of a file` }
    : { flags, readyPath };
}

/**
 * Reports whether a node is ready for clients: it is serving, is held in this state, or needs its
 * wallet created or unlocked.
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
    rpcAddress,
    restUrl: restAddress === undefined ? null : `http${rest.isTls ? "s" : ""}://${restAddress}`,
    certPath: tls.certPath,
    cert: tryReadText(tls.certPath, "utf8"),
    macaroonPath,
    macaroon: tryReadText(macaroonPath, "hex"),
  };
}
