/**
 * Hashes and ciphers for wallets, invoices and macaroons. `portable-crypto.ts` is the browser
 * version.
 */
import {
  createCipheriv,
  createDecipheriv,
  createHash,
  createHmac,
  scrypt,
  timingSafeEqual,
} from "node:crypto";
import type { DeriveKey } from "./derive-key.ts";

const tagBytes = 16;
const maxScryptBytes = 64 * 1024 * 1024;

/** An incremental SHA-256. */
export interface Sha256 {
  update(chunk: Uint8Array | string): void;
  /** Returns the hash of the data so far. More data can be added afterwards. */
  digest(): Buffer;
}

/** Creates an incremental SHA-256. */
export function createSha256(): Sha256 {
  const hash = createHash("sha256");
  return { update: (chunk) => void hash.update(chunk), digest: () => hash.copy().digest() };
}

/** Returns the SHA-256 of the concatenated arguments. Strings are encoded as UTF-8. */
export function sha256(...chunks: readonly (Uint8Array | string)[]): Buffer {
  const hash = createHash("sha256");
  for (const chunk of chunks) hash.update(chunk);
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

export { publicKeyOf } from "./public-key.ts";

/** Encrypts with AES-256-GCM. Returns the ciphertext followed by a 16-byte tag. */
export function encryptAesGcm(key: Uint8Array, nonce: Uint8Array, plaintext: Uint8Array): Buffer {
  const cipher = createCipheriv("aes-256-gcm", key, nonce);
  return Buffer.concat([cipher.update(plaintext), cipher.final(), cipher.getAuthTag()]);
}

/** Reverses `encryptAesGcm`. Throws if the key is wrong. */
export function decryptAesGcm(key: Uint8Array, nonce: Uint8Array, sealed: Uint8Array): Buffer {
  const decipher = createDecipheriv("aes-256-gcm", key, nonce);
  decipher.setAuthTag(sealed.subarray(-tagBytes));
  return Buffer.concat([decipher.update(sealed.subarray(0, -tagBytes)), decipher.final()]);
}

/** Compares secrets of the same length in constant time. */
export const isSameSecret: (one: Uint8Array, other: Uint8Array) => boolean = timingSafeEqual;

/** Derives a key with scrypt, in the thread pool. */
export const scryptKey: DeriveKey = (secret, salt, { bytes, ...cost }) =>
  new Promise((resolve, reject) => {
    const options = { ...cost, maxmem: maxScryptBytes };
    scrypt(secret, salt, bytes, options, (error, key) => (error ? reject(error) : resolve(key)));
  });
