import { basename } from "node:path";
import { isMacaroon } from "@leaderlab/lnd-node/real-files";
import type { StoredWallet } from "@leaderlab/lnd-sim";
import { trimZeros } from "./inspect-file.ts";
import { isLabCertificate, isPair } from "./tls-pair.ts";

/**
 * Who wrote a file in a node's folder.
 * - `own`: the lab.
 * - `damaged`: it is empty or cut off, so replacing it loses nothing.
 * - `foreign`: somebody else.
 * - `unknown`: it looks like the lab's, but nothing proves it.
 */
export type Origin = "own" | "damaged" | "foreign" | "unknown";

/** What is known about a file in a node's folder. */
export interface Evidence {
  readonly path: string;
  readonly content: Buffer;
  /** The database's copy. Labs of earlier releases have none. */
  readonly copy: Buffer | undefined;
  /** Whether `.leaderlab-files` lists its hash. */
  readonly isListed: boolean;
  /** The content of the node's `tls.cert`. */
  readonly cert: Buffer | undefined;
  /** Resolves to undefined if the database is damaged, or the password has changed. */
  openWallet(): Promise<StoredWallet | undefined>;
}

const macaroonSignature = Buffer.from("\x02\x01\x03lnd", "latin1");
const pemSignature = Buffer.from("-----BEGIN ");
/** The size of a backup without channels. */
const minBackupBytes = 45;

/** Decides who wrote a certificate, a key, a macaroon or a channel backup. */
export async function classifyNodeFile(evidence: Evidence): Promise<Origin> {
  const { path, content, copy, isListed } = evidence;
  const name = basename(path);
  if (copy?.equals(content)) return "own";
  if (isCutOff(name, content) || (copy && startsWith(copy, trimZeros(content)))) return "damaged";
  if (isListed) return "own";
  if (name.startsWith("tls.")) return classifyTlsFile(name, evidence);
  const isBackup = name === "channel.backup";
  if (isBackup ? isText(content) : !isMacaroon(content)) return "foreign";
  const wallet = await evidence.openWallet();
  if (wallet === undefined) return "unknown";
  if (!isBackup) return wallet.ownsMacaroon(name, content) ? "own" : "foreign";
  // An unlisted backup may be incomplete, and the node writes a new one at every start.
  return wallet.ownsBackup(content) ? "damaged" : "foreign";
}

function classifyTlsFile(name: string, { content, copy, cert }: Evidence): Origin {
  if (copy !== undefined) return "foreign";
  if (isLabCertificate(cert))
    return name === "tls.cert" || isPair(cert, content) ? "own" : "foreign";
  const hasLostCertificate = cert === undefined || isCutOff("tls.cert", cert);
  return hasLostCertificate && startsWith(content, pemSignature) ? "unknown" : "foreign";
}

function isCutOff(name: string, content: Buffer): boolean {
  const start = trimZeros(content);
  const matches = (signature: Buffer) =>
    startsWith(start, signature) || startsWith(signature, start);
  if (name.startsWith("tls.")) {
    return matches(pemSignature) && !/-----END [^-]+-----/.test(String(start));
  }
  if (name === "channel.backup") return start.length < minBackupBytes - 1 && !isText(start);
  return matches(macaroonSignature) && !isMacaroon(content);
}

function startsWith(content: Buffer, start: Buffer): boolean {
  return content.subarray(0, start.length).equals(start);
}

/** A channel backup is encrypted, so it is never text. */
function isText(content: Buffer): boolean {
  return content.length > 3 && !/[\uFFFD]|[^\P{Cc}\s]/u.test(String(content));
}
