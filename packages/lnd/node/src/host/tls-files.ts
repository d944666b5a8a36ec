import { X509Certificate } from "node:crypto";
import { existsSync, rmSync, writeFileSync } from "node:fs";
import { isIP } from "node:net";
import { hostname, networkInterfaces } from "node:os";
import { dirname } from "node:path";
import type { Clock, Random } from "@leaderlab/clock";
import { readFile } from "@leaderlab/files";
import { goReadError } from "@leaderlab/golang";
import {
  type CertificateFiles,
  type CertificateRequest,
  createCertificate,
} from "@leaderlab/rpc/certificate";
import { parseIp } from "../config/ip-address.ts";
import type { LndConfig } from "../config/lnd-config.ts";
import type { Log } from "../log/log.ts";
import { hasChange } from "../versions/version-changes.ts";
import { makeFolder } from "./make-folder.ts";

const dayMs = 86_400_000;
/** The names that lnd adds to its certificate for unix sockets and in-process connections. */
const socketNames = ["unix", "unixpacket", "bufconn"];

/** Returns a certificate and key that satisfy the request, either new or cached. */
export type CreateCertificate = (request: CertificateRequest) => Promise<CertificateFiles>;

/** The dependencies of `loadTlsFiles`. */
export interface TlsFilesDeps {
  readonly clock: Pick<Clock, "unixNow">;
  readonly random: Random;
  readonly log: Log;
  readonly release: LndConfig["release"];
  /** Supplies new certificates. Default: generates one for each node. */
  readonly create?: CreateCertificate | undefined;
}

/**
 * Loads the node's certificate and key, or generates them. This happens first at startup, so that
 * even a follower has them. They are renewed when expired, and with `--tlsautorefresh` also when
 * their names differ from the configuration. Mirrors: lnd tls_manager.go.
 */
export async function loadTlsFiles(
  config: LndConfig["tls"],
  deps: TlsFilesDeps,
): Promise<CertificateFiles> {
  const { certPath, keyPath } = config;
  const { log } = deps;
  if (needsNewPair(config, deps.release)) {
    log("INF", "RPCS", "Generating TLS certificates...");
    const files = await createFiles(config, deps);
    log("INF", "RPCS", "Done generating TLS certificates");
    return files;
  }
  const files = { cert: readPem(certPath), key: readPem(keyPath) };
  if (!needsRenewal(files.cert, config, deps.clock.unixNow())) return files;
  log("INF", "LTND", "TLS certificate is expired or outdated, generating a new one");
  for (const path of [certPath, keyPath]) rmSync(path);
  log("INF", "RPCS", "Renewing TLS certificates...");
  const renewed = await createFiles(config, deps);
  log("INF", "RPCS", "Done renewing TLS certificates");
  return renewed;
}

/** Returns the existing files that `loadTlsFiles` would replace at the given Unix time. */
export function listFilesToRenew(
  config: LndConfig["tls"],
  release: LndConfig["release"],
  nowMs: number,
): readonly string[] {
  const existing = [config.certPath, config.keyPath].filter((path) => existsSync(path));
  if (needsNewPair(config, release)) return existing;
  try {
    return needsRenewal(readPem(config.certPath), config, nowMs) ? existing : [];
  } catch {
    // `loadTlsFiles` reports the unreadable file.
    return [];
  }
}

function needsNewPair(config: LndConfig["tls"], release: LndConfig["release"]): boolean {
  const missingFiles = [config.certPath, config.keyPath].filter((path) => !existsSync(path)).length;
  return missingFiles >= (hasChange(release, "halfTlsPair") ? 1 : 2);
}

function readPem(path: string): string {
  try {
    return String(readFile(path));
  } catch (error) {
    throw new Error(goReadError(path, error), { cause: error });
  }
}

/**
 * Returns whether a certificate must be renewed. An unparsable certificate is kept, so that the TLS
 * server reports the problem.
 */
function needsRenewal(cert: string, config: LndConfig["tls"], nowMs: number): boolean {
  let parsed: X509Certificate;
  try {
    parsed = new X509Certificate(cert);
  } catch {
    return false;
  }
  if (nowMs > Date.parse(parsed.validTo)) return true;
  return config.autoRefresh && getAltNames(parsed) !== [...expectedNames(config)].toSorted().join();
}

/** Returns a certificate's subject alternative names, sorted and joined. */
function getAltNames({ subjectAltName = "" }: X509Certificate): string {
  const names = subjectAltName.split(", ").map((entry) => entry.replace(/^(DNS|IP Address):/, ""));
  return names.map(canonicalAddress).toSorted().join();
}

function expectedNames(config: LndConfig["tls"]): readonly string[] {
  const { dnsNames, ipAddresses } = subjectNames(config);
  return [...dnsNames, ...ipAddresses.map(canonicalAddress)];
}

/** Canonicalizes an IPv6 address, and returns anything else unchanged. */
function canonicalAddress(text: string): string {
  return isIP(text) === 6 ? new URL(`http://[${text}]`).hostname : text;
}

function subjectNames({ disableAutofill, extraDomains, extraIps }: LndConfig["tls"]) {
  const ownName = disableAutofill ? [] : [hostname()];
  const ownAddresses = disableAutofill ? [] : interfaceAddresses();
  // lnd skips an extra address that Go cannot parse, such as one with a zone.
  const validIps = extraIps.filter((text) => parseIp(text) !== undefined);
  return {
    dnsNames: unique([...ownName, "localhost", ...extraDomains, ...socketNames]),
    ipAddresses: unique(["127.0.0.1", "::1", ...ownAddresses, ...validIps]),
  };
}

/** Generates a certificate and key, and writes them to disk. Mirrors: lnd cert.GenCertPair. */
async function createFiles(
  config: LndConfig["tls"],
  deps: TlsFilesDeps,
): Promise<CertificateFiles> {
  const { certPath, keyPath } = config;
  const { create = createCertificate } = deps;
  const nowMs = deps.clock.unixNow();
  const files = await create({
    curve: "P-256",
    hash: "SHA-256",
    name: [
      ["O", "lnd autogenerated cert"],
      ["CN", hostname()],
    ],
    ...subjectNames(config),
    notBefore: nowMs - dayMs,
    notAfter: nowMs + config.certDurationMs,
    keyUsage: ["digitalSignature", "keyEncipherment", "certSign"],
    extendedKeyUsage: ["serverAuth"],
    serialNumber: deps.random.nextBytes(16),
  });
  for (const path of [certPath, keyPath]) makeFolder(dirname(path));
  writeFileSync(certPath, files.cert, { mode: 0o644 });
  writeFileSync(keyPath, files.key, { mode: 0o600 });
  return files;
}

/** Returns the addresses of all interfaces, without IPv6 zone ids. */
function interfaceAddresses(): string[] {
  return Object.values(networkInterfaces())
    .flatMap((addresses) => addresses ?? [])
    .map(({ address }) => address.replace(/%.*$/, ""));
}

function unique(names: readonly string[]): string[] {
  return [...new Set(names)];
}
