/** The browser version of `node-crypto.ts`, with identical results. */
import { gcm } from "@noble/ciphers/aes.js";
import { hmac } from "@noble/hashes/hmac.js";
import { scryptAsync } from "@noble/hashes/scrypt.js";
import { sha256 as nobleSha256, sha512 } from "@noble/hashes/sha2.js";
import type { DeriveKey } from "./derive-key.ts";
import type { Sha256 } from "./node-crypto.ts";

export type { Sha256 } from "./node-crypto.ts";
export { publicKeyOf } from "./public-key.ts";

const toBytes = (chunk: Uint8Array | string) =>
  typeof chunk === "string" ? Buffer.from(chunk) : chunk;

/** Creates an incremental SHA-256. */
export function createSha256(): Sha256 {
  const hash = nobleSha256.create();
  return {
    update: (chunk) => void hash.update(toBytes(chunk)),
    digest: () => Buffer.from(hash.clone().digest()),
  };
}

/** Returns the SHA-256 of the concatenated arguments. Strings are encoded as UTF-8. */
export function sha256(...chunks: readonly (Uint8Array | string)[]): Buffer {
  const hash = nobleSha256.create();
  for (const chunk of chunks) hash.update(toBytes(chunk));
  return Buffer.from(hash.digest());
}

/** HMAC with SHA-256. */
export function hmacSha256(key: Uint8Array | string, data: Uint8Array): Buffer {
  return Buffer.from(hmac(nobleSha256, toBytes(key), data));
}

/** HMAC with SHA-512. */
export function hmacSha512(key: Uint8Array, data: Uint8Array): Buffer {
  return Buffer.from(hmac(sha512, key, data));
}

/** Encrypts with AES-256-GCM. Returns the ciphertext followed by a 16-byte tag. */
export function encryptAesGcm(key: Uint8Array, nonce: Uint8Array, plaintext: Uint8Array): Buffer {
  return Buffer.from(gcm(key, nonce).encrypt(plaintext));
}

/** Reverses `encryptAesGcm`. Throws if the key is wrong. */
export function decryptAesGcm(key: Uint8Array, nonce: Uint8Array, sealed: Uint8Array): Buffer {
  return Buffer.from(gcm(key, nonce).decrypt(sealed));
}

/** Compares secrets of the same length in constant time. */
export function isSameSecret(one: Uint8Array, other: Uint8Array): boolean {
  let difference = 0;
  for (let index = 0; index < one.length; index++)
    difference |= (one[index] ?? 0) ^ (other[index] ?? -1);
  return difference === 0;
}

/** Derives a key with scrypt, yielding to the event loop as it goes. */
export const scryptKey: DeriveKey = async (secret, salt, { bytes, ...cost }) =>
  Buffer.from(await scryptAsync(secret, salt, { ...cost, dkLen: bytes }));
