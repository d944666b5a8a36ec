import { secp256k1 } from "@noble/curves/secp256k1.js";

/** Signs a 32-byte digest, and returns a 64-byte signature and its recovery id. */
export type SignDigest = (digest: Buffer) => {
  readonly signature: Buffer;
  readonly recoveryId: number;
};

/**
 * Caches the signer of recent signatures, because key recovery takes longer than the rest of a
 * payment.
 */
const signers = new Map<string, string>();
const maxSigners = 2000;

function cacheKey(signature: Buffer, recoveryId: number, digest: Buffer): string {
  return Buffer.concat([Buffer.of(recoveryId), signature, digest]).toString("latin1");
}

/**
 * Returns the compressed secp256k1 public key for a private key. It avoids node:crypto, which lacks
 * this curve in Bun. Simulated keys guard no funds, so it need not run in constant time.
 */
export function publicKeyOf(privateKey: Uint8Array): Buffer {
  const { BASE, Fn } = secp256k1.Point;
  return Buffer.from(BASE.multiplyUnsafe(Fn.fromBytes(privateKey)).toBytes());
}

/** Verifies a 64-byte signature over a digest with a public key. */
export function verifyDigest(signature: Buffer, digest: Buffer, publicKey: Buffer): boolean {
  try {
    return secp256k1.verify(signature, digest, publicKey, { prehash: false, lowS: false });
  } catch {
    return false;
  }
}

/** Recovers the signer's compressed public key, or returns undefined for an invalid signature. */
export function recoverPublicKey(
  signature: Buffer,
  recoveryId: number,
  digest: Buffer,
): Buffer | undefined {
  const cached = signers.get(cacheKey(signature, recoveryId, digest));
  if (cached !== undefined) return Buffer.from(cached, "hex");
  try {
    const recoverable = Buffer.concat([Buffer.from([recoveryId]), signature]);
    return Buffer.from(secp256k1.recoverPublicKey(recoverable, digest, { prehash: false }));
  } catch {
    return undefined;
  }
}

/** Creates a deterministic (RFC 6979), recoverable signature. */
export function signDigest(
  privateKey: Uint8Array,
  digest: Buffer,
): { readonly signature: Buffer; readonly recoveryId: number } {
  const bytes = secp256k1.sign(digest, privateKey, { prehash: false, format: "recovered" });
  return { signature: Buffer.from(bytes.subarray(1)), recoveryId: bytes[0] ?? 0 };
}

/** Signs like `signDigest`, and remembers the signer for `recoverPublicKey`. */
export function signAndCacheSigner(
  publicKey: Buffer,
  privateKey: Uint8Array,
  digest: Buffer,
): ReturnType<typeof signDigest> {
  const signed = signDigest(privateKey, digest);
  if (signers.size >= maxSigners) signers.delete(signers.keys().next().value ?? "");
  signers.set(cacheKey(signed.signature, signed.recoveryId, digest), publicKey.toString("hex"));
  return signed;
}
