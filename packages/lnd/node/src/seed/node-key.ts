import { ExtendedKey } from "./extended-key.ts";

/** lnd's BIP 43 purpose. */
const purpose = 1017;
/** lnd's key family for the node's identity. */
const nodeKeyFamily = 6;

/**
 * Derives the node's identity key, `m/1017'/coinType'/6'/0/0`, from a seed's entropy. `coinType` is
 * 0 on mainnet and 1 elsewhere.
 *
 * lnd's second step deviates from BIP 32: it drops leading zero bytes of the parent key, which
 * affects one seed in 256. The other steps start from keys that lnd has stored and reloaded at full
 * length. Mirrors: btcwallet waddrmgr deriveCoinTypeKey, btcutil DeriveNonStandard.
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

/** Derives an account key from a seed's entropy as lnd does; see `deriveNodeKey`. */
export function deriveAccountKey(entropy: Uint8Array, path: AccountPath): ExtendedKey {
  return deriveCoinKey(entropy, path).derive({ number: path.account, isHardened: true });
}

/** Derives `m/purpose'/coinType'`, the parent of the account keys. */
export function deriveCoinKey(entropy: Uint8Array, path: AccountPath): ExtendedKey {
  return ExtendedKey.fromSeed(entropy)
    .derive({ number: path.purpose, isHardened: true })
    .derive({ number: path.coinType, isHardened: true, isUnpadded: true });
}

/** Returns the node's public key in hex, as GetInfo reports it. */
export function nodePublicKey(entropy: Uint8Array, coinType: 0 | 1): string {
  return deriveNodeKey(entropy, coinType).publicKey.toString("hex");
}
