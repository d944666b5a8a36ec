import { X509Certificate } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { isIP } from "node:net";
import { join } from "node:path";
import { replaceFile } from "@leaderlab/files";
import { macaroonFiles, networkFolder } from "./lab-folder.ts";

/**
 * Deletes the certificates that lack one of these host names or IP addresses, or that are damaged,
 * so that the nodes create new ones. Returns the names that were missing.
 */
export function removeUnfitCertificates(
  lndDirs: readonly string[],
  hosts: readonly string[],
): readonly string[] {
  const missingHosts = new Set<string>();
  for (const lndDir of lndDirs) {
    const [certPath, keyPath] = [join(lndDir, "tls.cert"), join(lndDir, "tls.key")];
    if (!existsSync(certPath)) continue;
    const cert = tryParseCertificate(readFileSync(certPath));
    const missing = hosts.filter(
      (host) => (isIP(host) ? cert?.checkIP(host) : cert?.checkHost(host)) === undefined,
    );
    for (const host of cert === undefined ? [] : missing) missingHosts.add(host);
    const hasKey = existsSync(keyPath) && readFileSync(keyPath, "utf8").includes("-----END ");
    if (cert !== undefined && missing.length === 0 && hasKey) continue;
    for (const path of [certPath, keyPath]) rmSync(path, { force: true });
  }
  return [...missingHosts];
}

function tryParseCertificate(pem: Buffer): X509Certificate | undefined {
  try {
    return new X509Certificate(pem);
  } catch {
    return undefined;
  }
}

/**
 * Copies the first node's macaroons to the other nodes of its cluster. lnd writes them only when a
 * node becomes the leader, but `lab.json` lists them from the start.
 */
export function shareMacaroons([first, ...others]: readonly string[]): void {
  for (const lndDir of others) {
    const folder = join(lndDir, ...networkFolder);
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    for (const name of macaroonFiles) {
      const [from, to] = [join(first as string, ...networkFolder, name), join(folder, name)];
      if (existsSync(from) && !existsSync(to)) replaceFile(to, readFileSync(from), 0o640);
    }
  }
}
