import { createPrivateKey, createPublicKey, generateKeyPairSync, sign } from "node:crypto";
import type { CertificateFields } from "./encode-certificate.ts";

/** Describes the self-signed certificate to create. */
export interface CertificateRequest extends CertificateFields {
  readonly curve: "P-256" | "P-521";
  /**
   * 48 bytes from which a P-256 key is derived. The same request then always gives the same files.
   * Default: a random key.
   */
  readonly keySeed?: Uint8Array;
}

/** A PEM-encoded certificate and its key. The key is an `EC PRIVATE KEY` block, as Go writes it. */
export interface CertificateFiles {
  readonly cert: string;
  readonly key: string;
}

/**
 * Creates an ECDSA key and a self-signed X.509 v3 CA certificate with a subject key identifier. The
 * encoder loads on first use, because most processes read their certificate from disk.
 */
export async function createCertificate(request: CertificateRequest): Promise<CertificateFiles> {
  const { encodeCertificate } = await import("./encode-certificate.ts");
  const signer = await createSigner(request);
  const publicKey = createPublicKey(signer.key).export({ type: "spki", format: "der" });
  const der = encodeCertificate(request, publicKey, signer.sign);
  const lines = der.toString("base64").replace(/.{64}(?!$)/g, "$&\n");
  return {
    cert: `-----BEGIN CERTIFICATE-----\n${lines}\n-----END CERTIFICATE-----\n`,
    key: signer.key.export({ type: "sec1", format: "pem" }).toString(),
  };
}

/** Returns a private key, and a function that makes DER-encoded signatures with it. */
async function createSigner({ curve, hash, keySeed }: CertificateRequest) {
  if (keySeed === undefined) {
    const key = generateKeyPairSync("ec", { namedCurve: curve }).privateKey;
    return { key, sign: (data: Uint8Array): Uint8Array => sign(hash, data, key) };
  }
  const { p256 } = await import("@noble/curves/nist.js");
  const { secretKey } = p256.keygen(keySeed);
  const point = p256.getPublicKey(secretKey, false);
  const [d, x, y] = [secretKey, point.subarray(1, 33), point.subarray(33)].map((bytes) =>
    Buffer.from(bytes).toString("base64url"),
  ) as [string, string, string];
  return {
    key: createPrivateKey({ format: "jwk", key: { kty: "EC", crv: "P-256", d, x, y } }),
    // Node's signatures are random, whereas these follow RFC 6979.
    sign: (data: Uint8Array) => p256.sign(data, secretKey, { format: "der" }),
  };
}
