import { chmodSync, cpSync, lstatSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { linkFolder } from "@leaderlab/files/system";

const networksDir = "data/chain/bitcoin";
const nodeNetwork = "regtest";
const otherNetworks = ["mainnet", "testnet", "testnet4", "signet", "simnet"] as const;

/** Returns the paths in a node's directory that its clients need. */
export function clientPaths(lndDir: string) {
  return {
    lndDir,
    certificatePath: join(lndDir, "tls.cert"),
    macaroonPath: join(lndDir, networksDir, nodeNetwork, "admin.macaroon"),
  };
}

/**
 * Creates a node's directory, readable only by the current user. A template directory supplies the
 * certificate, wallet and macaroons. The macaroons appear under every network's name, since a probe
 * may use any of them.
 */
export function makeLndFolder(lndDir: string, templateDir?: string): void {
  mkdirSync(lndDir, { recursive: true, mode: 0o700 });
  // Copying a link would need a privilege on Windows.
  const filter = (path: string) => !lstatSync(path).isSymbolicLink();
  if (templateDir !== undefined)
    cpSync(templateDir, lndDir, { recursive: true, preserveTimestamps: true, filter });
  chmodSync(lndDir, 0o700);
  mkdirSync(join(lndDir, networksDir), { recursive: true, mode: 0o700 });
  for (const network of otherNetworks) linkFolder(nodeNetwork, join(lndDir, networksDir, network));
}

/** Copies only the certificate and key from another folder. */
export function copyCertificate(templateDir: string, lndDir: string): void {
  for (const name of ["tls.cert", "tls.key"]) cpSync(join(templateDir, name), join(lndDir, name));
}
