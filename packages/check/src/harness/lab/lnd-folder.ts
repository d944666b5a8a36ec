import { chmodSync, cpSync, mkdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";

/** The directory in which lnd keeps each network's macaroons. */
const networks = "data/chain/bitcoin";
const ownNetwork = "regtest";
const otherNetworks = ["mainnet", "testnet", "testnet4", "signet", "simnet"] as const;

/** Returns the paths in a node's directory that its clients need. */
export function clientPaths(lndDir: string) {
  return {
    lndDir,
    certificatePath: join(lndDir, "tls.cert"),
    macaroonPath: join(lndDir, networks, ownNetwork, "admin.macaroon"),
  };
}

/**
 * Creates a node's directory, readable only by the current user. A template directory supplies the
 * certificate, wallet and macaroons. The macaroons appear under every network's name, since a probe
 * may use any of them.
 */
export function makeLndFolder(lndDir: string, from?: string): void {
  mkdirSync(lndDir, { recursive: true, mode: 0o700 });
  if (from !== undefined) cpSync(from, lndDir, { recursive: true, preserveTimestamps: true });
  chmodSync(lndDir, 0o700);
  mkdirSync(join(lndDir, networks), { recursive: true, mode: 0o700 });
  for (const network of otherNetworks) {
    if (from === undefined) symlinkSync(ownNetwork, join(lndDir, networks, network));
  }
}

/** Copies only the certificate and key from another folder. */
export function copyCertificate(from: string, lndDir: string): void {
  for (const name of ["tls.cert", "tls.key"]) cpSync(join(from, name), join(lndDir, name));
}
