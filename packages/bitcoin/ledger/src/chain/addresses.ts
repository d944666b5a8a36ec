import { secp256k1 } from "@noble/curves/secp256k1.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { utf8ToBytes } from "@noble/hashes/utils.js";
import { bytesToHex } from "./bytes.ts";
import { buildScripts, type CoinLock } from "./spend.ts";

/** A key, and the script that locks coins to it. */
export interface SpendingKey {
  readonly lock: CoinLock;
  readonly publicKey: Uint8Array;
  /** The hex-encoded output script. */
  readonly script: string;
  privateKey(): Uint8Array;
}

/** Derives a key from a text. Anyone can do the same, so it is only fit for a simulated chain. */
export function deriveSpendingKey(seed: string, lock: CoinLock): SpendingKey {
  const secret = sha256(utf8ToBytes(seed));
  const key = { lock, publicKey: secp256k1.getPublicKey(secret, true), privateKey: () => secret };
  return { ...key, script: bytesToHex(buildScripts(key).script) };
}
