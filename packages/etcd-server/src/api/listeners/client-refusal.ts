import type { X509Certificate } from "node:crypto";

/** The names in a certificate, as in etcd's log. */
interface CertificateNames {
  readonly "ip-addresses": readonly string[];
  readonly "dns-names": readonly string[];
}

/** Why a client is rejected after its handshake. */
export class ClientRefusal extends Error {
  override readonly name = "ClientRefusal";
  /** Those of its certificate, if it is trusted. */
  readonly names: CertificateNames | undefined;

  constructor(reason: string, trusted?: X509Certificate) {
    super(reason);
    this.names = trusted && namesOf(trusted);
  }
}

function namesOf({ subjectAltName = "" }: X509Certificate): CertificateNames {
  const names = subjectAltName.split(", ");
  const of = (kind: string) =>
    names.filter((name) => name.startsWith(kind)).map((name) => name.slice(kind.length));
  return { "ip-addresses": of("IP Address:"), "dns-names": of("DNS:") };
}
