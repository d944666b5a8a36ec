import { X509Certificate } from "node:crypto";

/** Parses the certificates in a PEM file. Like Go, it skips anything else. */
export function pemCertificates(pem: Buffer): readonly X509Certificate[] {
  const blocks = /-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g;
  return (pem.toString("latin1").match(blocks) ?? []).flatMap((block) => {
    try {
      return [new X509Certificate(block)];
    } catch {
      return [];
    }
  });
}
