import { ExtendedKey } from "./extended-key.ts";

/** lnd's own purpose in BIP43 paths. */
const purpose = 1017;
/** lnd's key family for the node's identity. */
const nodeKeyFamily = 6;

/**
 * The node's identity: the private key at `m/1017'/coinType'/6'/0/0`, derived from a seed's entropy. `coinType` is 0 on
 * mainnet and 1 elsewhere.
 *
 * lnd derives the second step in an older way than BIP32: it omits leading zero bytes of the parent's key and so hashes
 * other bytes. That affects one seed in 256; the other steps start from keys that lnd has stored and read again, at
 * full length. Mirrors: btcwallet waddrmgr deriveCoinTypeKey, btcutil DeriveNonStandard.
 */
export function deriveNodeKey(entropy: Uint8Array, coinType: 0 | 1): ExtendedKey {
  return deriveAccountKey(entropy, { purpose, coinType, account: nodeKeyFamily })
    .derive({ number: 0 })
    .derive({ number: 0 });
}

/** The path of an account: `m/purpose'/coinType'/account'`. */
export interface AccountPath {
  readonly purpose: number;
  readonly coinType: number;
  readonly account: number;
}

/** The key of an account, derived from a seed's entropy like in lnd: see deriveNodeKey. */
export function deriveAccountKey(entropy: Uint8Array, path: AccountPath): ExtendedKey {
  return deriveCoinKey(entropy, path).derive({ number: path.account, isHardened: true });
}

/** The parent of an account's key. */
export function deriveCoinKey(entropy: Uint8Array, path: AccountPath): ExtendedKey {
  return ExtendedKey.fromSeed(entropy)
    .derive({ number: path.purpose, isHardened: true })
    .derive({ number: path.coinType, isHardened: true, isUnpadded: true });
}

/** The node's public key as in GetInfo: 66 hexadecimal digits. */
export function nodePublicKey(entropy: Uint8Array, coinType: 0 | 1): string {
  return deriveNodeKey(entropy, coinType).publicKey.toString("hex");
}
