/** The hashes and ciphers of wallets, invoices and macaroons. `portable-crypto.ts` has the same for browsers. */
import {
  createCipheriv,
  createDecipheriv,
  createECDH,
  createHash,
  createHmac,
  scrypt,
  timingSafeEqual,
} from "node:crypto";
import type { DeriveKey } from "./derive-key.ts";

const tagBytes = 16;
const maxScryptBytes = 64 * 1024 * 1024;

/** A hash of data that comes in pieces. */
export interface Sha256 {
  update(piece: Uint8Array | string): void;
  /** The hash of all pieces so far; more can follow. */
  digest(): Buffer;
}

/** Begins a SHA-256. */
export function createSha256(): Sha256 {
  const hash = createHash("sha256");
  return { update: (piece) => void hash.update(piece), digest: () => hash.copy().digest() };
}

/** The SHA-256 of all pieces in a row; a text counts as UTF-8. */
export function sha256(...pieces: readonly (Uint8Array | string)[]): Buffer {
  const hash = createHash("sha256");
  for (const piece of pieces) hash.update(piece);
  return hash.digest();
}

/** HMAC with SHA-256. */
export function hmacSha256(key: Uint8Array | string, data: Uint8Array): Buffer {
  return createHmac("sha256", key).update(data).digest();
}

/** HMAC with SHA-512. */
export function hmacSha512(key: Uint8Array, data: Uint8Array): Buffer {
  return createHmac("sha512", key).update(data).digest();
}

/** The compressed public key of a private key of secp256k1. */
export function publicKeyOf(privateKey: Uint8Array): Buffer {
  const curve = createECDH("secp256k1");
  curve.setPrivateKey(privateKey);
  return curve.getPublicKey(null, "compressed");
}

/** AES-256-GCM: the ciphertext and 16 bytes of tag. */
export function encryptAesGcm(key: Uint8Array, nonce: Uint8Array, clear: Uint8Array): Buffer {
  const cipher = createCipheriv("aes-256-gcm", key, nonce);
  return Buffer.concat([cipher.update(clear), cipher.final(), cipher.getAuthTag()]);
}

/** The reverse of `encryptAesGcm`; throws if the key does not match. */
export function decryptAesGcm(key: Uint8Array, nonce: Uint8Array, sealed: Uint8Array): Buffer {
  const decipher = createDecipheriv("aes-256-gcm", key, nonce);
  decipher.setAuthTag(sealed.subarray(-tagBytes));
  return Buffer.concat([decipher.update(sealed.subarray(0, -tagBytes)), decipher.final()]);
}

/** Compares secrets of the same length in constant time. */
export const isSameSecret: (one: Uint8Array, other: Uint8Array) => boolean = timingSafeEqual;

/** scrypt, on its own thread. */
export const scryptKey: DeriveKey = (secret, salt, { bytes, ...cost }) =>
  new Promise((resolve, reject) => {
    const options = { ...cost, maxmem: maxScryptBytes };
    scrypt(secret, salt, bytes, options, (error, key) => (error ? reject(error) : resolve(key)));
  });
