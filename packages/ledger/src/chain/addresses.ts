import { secp256k1 } from "@noble/curves/secp256k1.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { utf8ToBytes } from "@noble/hashes/utils.js";
import { Address, OutScript, TEST_NETWORK } from "@scure/btc-signer";
import { bytesToHex, hexToBytes } from "./bytes.ts";
import { type CoinLock, toBuilderInput } from "./spend.ts";

const regtest = Address({ ...TEST_NETWORK, bech32: "bcrt" });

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
  const coin = { txid: "", index: 0, amount: 0n, script: "", height: undefined };
  return { ...key, script: bytesToHex(toBuilderInput({ ...coin, ...key }).witnessUtxo.script) };
}

/** Returns the hex-encoded script of a regtest address, or undefined if the address is invalid. */
export function addressToScript(address: string): string | undefined {
  try {
    const decoded = regtest.decode(address);
    return decoded && bytesToHex(OutScript.encode(decoded));
  } catch {
    return undefined;
  }
}

/** Returns the regtest address of a hex-encoded script, or undefined if it has none. */
export function scriptToAddress(script: string): string | undefined {
  try {
    return regtest.encode(
      OutScript.decode(hexToBytes(script)) as Parameters<typeof regtest.encode>[0],
    );
  } catch {
    return undefined;
  }
}
