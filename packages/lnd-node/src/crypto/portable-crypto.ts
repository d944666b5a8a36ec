/** The functions of `node-crypto.ts` without Node, with the same results. Bundlers for browsers choose this file. */
import { gcm } from "@noble/ciphers/aes.js";
import { secp256k1 } from "@noble/curves/secp256k1.js";
import { hmac } from "@noble/hashes/hmac.js";
import { scryptAsync } from "@noble/hashes/scrypt.js";
import { sha256 as nobleSha256, sha512 } from "@noble/hashes/sha2.js";
import type { DeriveKey } from "./derive-key.ts";
import type { Sha256 } from "./node-crypto.ts";

export type { Sha256 } from "./node-crypto.ts";

const bytesOf = (piece: Uint8Array | string) =>
  typeof piece === "string" ? Buffer.from(piece) : piece;

/** Begins a SHA-256. */
export function createSha256(): Sha256 {
  const hash = nobleSha256.create();
  return {
    update: (piece) => void hash.update(bytesOf(piece)),
    digest: () => Buffer.from(hash.clone().digest()),
  };
}

/** The SHA-256 of all pieces in a row; a text counts as UTF-8. */
export function sha256(...pieces: readonly (Uint8Array | string)[]): Buffer {
  const hash = nobleSha256.create();
  for (const piece of pieces) hash.update(bytesOf(piece));
  return Buffer.from(hash.digest());
}

/** HMAC with SHA-256. */
export function hmacSha256(key: Uint8Array | string, data: Uint8Array): Buffer {
  return Buffer.from(hmac(nobleSha256, bytesOf(key), data));
}

/** HMAC with SHA-512. */
export function hmacSha512(key: Uint8Array, data: Uint8Array): Buffer {
  return Buffer.from(hmac(sha512, key, data));
}

/** The compressed public key of a private key of secp256k1. */
export function publicKeyOf(privateKey: Uint8Array): Buffer {
  return Buffer.from(secp256k1.getPublicKey(privateKey));
}

/** AES-256-GCM: the ciphertext and 16 bytes of tag. */
export function encryptAesGcm(key: Uint8Array, nonce: Uint8Array, clear: Uint8Array): Buffer {
  return Buffer.from(gcm(key, nonce).encrypt(clear));
}

/** The reverse of `encryptAesGcm`; throws if the key does not match. */
export function decryptAesGcm(key: Uint8Array, nonce: Uint8Array, sealed: Uint8Array): Buffer {
  return Buffer.from(gcm(key, nonce).decrypt(sealed));
}

/** Compares secrets of the same length in constant time. */
export function isSameSecret(one: Uint8Array, other: Uint8Array): boolean {
  let difference = 0;
  for (const [index, byte] of one.entries()) difference |= byte ^ (other[index] ?? -1);
  return difference === 0;
}

/** scrypt, in pieces between which other work can run. */
export const scryptKey: DeriveKey = async (secret, salt, { bytes, ...cost }) =>
  Buffer.from(await scryptAsync(secret, salt, { ...cost, dkLen: bytes }));
