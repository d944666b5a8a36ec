import { X509Certificate } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import type { HostEnvironment, LndConfig } from "@leaderlab/lnd-node";
import {
  type CertificateFiles,
  type CertificateRequest,
  createCertificate,
} from "@leaderlab/rpc/certificate";
import pLimit from "p-limit";

/** The validity of a fixed certificate. Users commit such certificates, so it must never change. */
const fixedValidity = { notBefore: Date.UTC(2025, 0, 1), notAfter: Date.UTC(2049, 11, 31) };

/**
 * The TLS certificate shared by all nodes of a lab. Sharing is necessary because a client behind a
 * proxy must trust whichever node is the leader. lnd's self-signed certificates all have the same
 * subject, so OpenSSL cannot trust several of them at once.
 */
export class LabCertificate {
  /** The TLS configuration of each node, by name. */
  readonly #nodes = new Map<string, LndConfig["tls"]>();
  readonly #queue = pLimit(1);

  /** Registers a node's certificate paths and host names. */
  setNode(name: string, tls: LndConfig["tls"]): void {
    this.#nodes.set(name, tls);
  }

  /**
   * Reuses another node's certificate if it satisfies the request. Otherwise creates one that
   * covers all nodes' names.
   */
  create(request: CertificateRequest, nowMs: number): Promise<CertificateFiles> {
    return this.#queue(() => this.#find(request, nowMs) ?? this.#createNew(request));
  }

  /** Creates a certificate that depends only on `fixedRandom` and on the names that it covers. */
  createFixed(
    request: CertificateRequest,
    fixedRandom: NonNullable<HostEnvironment["fixedRandom"]>,
  ): Promise<CertificateFiles> {
    return this.#createNew({
      ...request,
      ...fixedValidity,
      name: request.name.map(([field, value]) => [field, field === "CN" ? "localhost" : value]),
      serialNumber: fixedRandom("certificate").nextBytes(16),
      keySeed: fixedRandom("TLS key").nextBytes(48),
    });
  }

  #find(request: CertificateRequest, nowMs: number): CertificateFiles | undefined {
    for (const { certPath, keyPath } of this.#nodes.values()) {
      if (!existsSync(certPath) || !existsSync(keyPath)) continue;
      const files = { cert: readFileSync(certPath, "utf8"), key: readFileSync(keyPath, "utf8") };
      if (satisfiesRequest(files.cert, request, nowMs)) return files;
    }
    return undefined;
  }

  #createNew(request: CertificateRequest): Promise<CertificateFiles> {
    const tlsConfigs = [...this.#nodes.values()];
    const union = (requested: readonly string[], extra: readonly string[]) => [
      ...new Set([...requested, ...extra]),
    ];
    return createCertificate({
      ...request,
      dnsNames: union(
        request.dnsNames,
        tlsConfigs.flatMap(({ extraDomains }) => extraDomains),
      ),
      ipAddresses: union(
        request.ipAddresses,
        tlsConfigs.flatMap(({ extraIps }) => extraIps),
      ),
    });
  }
}

/**
 * Returns true if the certificate is readable, has not expired, and has the requested names and
 * validity period.
 */
function satisfiesRequest(cert: string, request: CertificateRequest, nowMs: number): boolean {
  try {
    const parsed = new X509Certificate(cert);
    const [from, to] = [Date.parse(parsed.validFrom), Date.parse(parsed.validTo)];
    const hasSameValidity = Math.abs(to - from - (request.notAfter - request.notBefore)) <= 1000;
    return (
      hasSameValidity &&
      nowMs < to &&
      request.dnsNames.every((name) => parsed.checkHost(name) !== undefined) &&
      request.ipAddresses.every((address) => parsed.checkIP(address) !== undefined)
    );
  } catch {
    return false;
  }
}
