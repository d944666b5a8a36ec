import { ripemd160 } from "@noble/hashes/legacy.js";
import { sha256 } from "@noble/hashes/sha2.js";
import * as noble from "@noble/hashes/utils.js";

/** Encodes bytes as lower-case hex. */
export function bytesToHex(bytes: Uint8Array): string {
  return noble.bytesToHex(bytes);
}

/** Decodes hex. Throws if it is invalid. */
export function hexToBytes(text: string): Uint8Array {
  return noble.hexToBytes(text);
}

/** Computes SHA-256 twice, as Bitcoin does for blocks and transactions. */
export function doubleSha256(bytes: Uint8Array): Uint8Array {
  return sha256(sha256(bytes));
}

/** Computes RIPEMD-160 of SHA-256, as Bitcoin does for keys and scripts. */
export function hash160(bytes: Uint8Array): Uint8Array {
  return ripemd160(sha256(bytes));
}

/** Formats a hash the way Bitcoin displays it, as byte-reversed hex. */
export function formatHash(hash: Uint8Array): string {
  return bytesToHex(hash.toReversed());
}

/** The inverse of `formatHash`. */
export function parseHash(text: string): Uint8Array {
  return hexToBytes(text).toReversed();
}
