import type { X509Certificate } from "node:crypto";

/** A certificate's subject alternative names, under the field names that etcd logs. */
interface CertificateNames {
  readonly "ip-addresses": readonly string[];
  readonly "dns-names": readonly string[];
}

/** A client certificate was rejected after the TLS handshake. */
export class ClientCertificateError extends Error {
  override readonly name = "ClientCertificateError";
  /** The certificate's names, if it was signed by a trusted CA. */
  readonly names: CertificateNames | undefined;

  constructor(reason: string, trustedCertificate?: X509Certificate) {
    super(reason);
    this.names = trustedCertificate && readAlternativeNames(trustedCertificate);
  }
}

function readAlternativeNames({ subjectAltName = "" }: X509Certificate): CertificateNames {
  const names = subjectAltName.split(", ");
  const withPrefix = (kind: string) =>
    names.filter((name) => name.startsWith(kind)).map((name) => name.slice(kind.length));
  return { "ip-addresses": withPrefix("IP Address:"), "dns-names": withPrefix("DNS:") };
}
