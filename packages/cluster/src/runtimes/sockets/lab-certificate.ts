import { X509Certificate } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import type { LndConfig } from "@leaderlab/lnd-sim";
import {
  type CertificateFiles,
  type CertificateRequest,
  createCertificate,
} from "@leaderlab/rpc/certificate";

/**
 * The certificate that the nodes of a lab share. A client behind a proxy trusts one certificate, and must trust every
 * leader: OpenSSL confuses several self-signed ones with one subject, which lnd's are.
 */
export class LabCertificate {
  /** By the names of the nodes. */
  readonly #nodes = new Map<string, LndConfig["tls"]>();
  #last: Promise<unknown> = Promise.resolve();

  /** Notes where a node has its certificate, and for which names. */
  setNode(name: string, tls: LndConfig["tls"]): void {
    this.#nodes.set(name, tls);
  }

  /** The certificate of a node that has one that fits, or a new one for the names of all nodes. */
  create(request: CertificateRequest, nowMs: number): Promise<CertificateFiles> {
    const created = this.#last.then(() => this.#find(request, nowMs) ?? this.#createNew(request));
    this.#last = created.catch(() => {});
    return created;
  }

  #find(request: CertificateRequest, nowMs: number): CertificateFiles | undefined {
    for (const { certPath, keyPath } of this.#nodes.values()) {
      if (!existsSync(certPath) || !existsSync(keyPath)) continue;
      const files = { cert: readFileSync(certPath, "utf8"), key: readFileSync(keyPath, "utf8") };
      if (fits(files.cert, request, nowMs)) return files;
    }
    return undefined;
  }

  #createNew(request: CertificateRequest): Promise<CertificateFiles> {
    const all = [...this.#nodes.values()];
    const union = (own: readonly string[], further: readonly string[]) => [
      ...new Set([...own, ...further]),
    ];
    return createCertificate({
      ...request,
      dnsNames: union(
        request.dnsNames,
        all.flatMap(({ extraDomains }) => extraDomains),
      ),
      ipAddresses: union(
        request.ipAddresses,
        all.flatMap(({ extraIps }) => extraIps),
      ),
    });
  }
}

/** Whether a certificate has the wanted names and duration, and has not expired. An unreadable one does not fit. */
function fits(cert: string, request: CertificateRequest, nowMs: number): boolean {
  try {
    const parsed = new X509Certificate(cert);
    const [from, to] = [Date.parse(parsed.validFrom), Date.parse(parsed.validTo)];
    const isOfDuration = Math.abs(to - from - (request.notAfter - request.notBefore)) <= 1000;
    return (
      isOfDuration &&
      nowMs < to &&
      request.dnsNames.every((name) => parsed.checkHost(name) !== undefined) &&
      request.ipAddresses.every((address) => parsed.checkIP(address) !== undefined)
    );
  } catch {
    return false;
  }
}
