import { type SignDigest, signAndCacheSigner } from "../crypto/public-key.ts";
import { ExtendedKey, type ExtendedPublicKey } from "../seed/extended-key.ts";
import { type AccountPath, deriveCoinKey, deriveNodeKey } from "../seed/node-key.ts";

/** The keys of an unlocked wallet. */
export interface NodeKeys {
  /** The coin type in lnd's key paths: 0 on mainnet and 1 elsewhere. */
  readonly coinType: 0 | 1;
  /** The node's identity: a compressed public key, 33 bytes. */
  readonly identity: Buffer;
  /** Signs with the identity key. */
  readonly sign: SignDigest;
  /** Returns the extended public key of an on-chain account. */
  account(path: AccountPath): ExtendedPublicKey;
  /** Returns the fingerprint of the wallet's master key, 4 bytes. */
  masterFingerprint(): Buffer;
  /** Returns the public key of an on-chain address. */
  addressKey(path: AccountPath, branch: 0 | 1, index: number): Uint8Array;
  /** Returns the private key of an on-chain address. */
  addressSecretKey(path: AccountPath, branch: 0 | 1, index: number): Uint8Array;
  /** Returns the private key at `m/1017'/coinType'/family'/0/index`. */
  familyPrivateKey(family: number, index: number): Uint8Array;
  /** Returns the public key at `m/1017'/coinType'/family'/0/index`. */
  familyPublicKey(family: number, index: number): Buffer;
  /** Looks up the private key for the identity key or a recently derived public key. */
  findPrivateKey(publicKey: Buffer): Uint8Array | undefined;
}

/** lnd's BIP 43 purpose. */
const lndPurpose = 1017;

/** How many wallets have their keys cached. A search for the worst case reuses about thirty. */
const maxWallets = 32;
const wallets = new Map<string, NodeKeys>();

/**
 * Returns the keys for a seed's entropy. Derivation takes several milliseconds, so the result is
 * cached for the nodes of a cluster, which share one wallet.
 */
export function createNodeKeys(entropy: Uint8Array, coinType: 0 | 1): NodeKeys {
  const name = `${coinType} ${Buffer.from(entropy).toString("hex")}`;
  const cached = wallets.get(name);
  if (cached !== undefined) return cached;
  const keys = deriveKeys(entropy, coinType);
  const oldest = wallets.keys().next().value;
  if (wallets.size >= maxWallets && oldest !== undefined) wallets.delete(oldest);
  wallets.set(name, keys);
  return keys;
}

/** How many derived keys are cached per wallet. */
const maxCachedKeys = 256;

function deriveKeys(entropy: Uint8Array, coinType: 0 | 1): NodeKeys {
  const { privateKey, publicKey } = deriveNodeKey(entropy, coinType);
  const cache = new Map<string, ExtendedKey>();
  const memoize = (name: string, derive: () => ExtendedKey): ExtendedKey => {
    const key = cache.get(name) ?? derive();
    const oldest = cache.keys().next().value;
    if (cache.size >= maxCachedKeys && !cache.has(name) && oldest !== undefined)
      cache.delete(oldest);
    cache.set(name, key);
    return key;
  };
  const accountKey = (path: AccountPath) =>
    memoize(`${path.purpose}/${path.coinType}`, () => deriveCoinKey(entropy, path)).derive({
      number: path.account,
      isHardened: true,
    });
  const deriveChild = (path: AccountPath, branch: 0 | 1, index: number) => {
    const name = `${path.purpose}/${path.coinType}/${path.account}/${branch}`;
    return memoize(`${name}/${index}`, () =>
      memoize(name, () => accountKey(path).derive({ number: branch })).derive({ number: index }),
    );
  };
  const family = (account: number) => ({ purpose: lndPurpose, coinType, account });
  return {
    coinType,
    identity: publicKey,
    sign: (digest) => signAndCacheSigner(publicKey, privateKey, digest),
    account: (path) => accountKey(path).toPublic(),
    masterFingerprint() {
      const bytes = Buffer.alloc(4);
      bytes.writeUInt32BE(memoize("m", () => ExtendedKey.fromSeed(entropy)).toPublic().fingerprint);
      return bytes;
    },
    addressKey: (path, branch, index) => deriveChild(path, branch, index).publicKey,
    addressSecretKey: (path, branch, index) => deriveChild(path, branch, index).privateKey,
    findPrivateKey: (target) =>
      [{ publicKey, privateKey }, ...cache.values()].find((key) => target.equals(key.publicKey))
        ?.privateKey,
    familyPrivateKey: (account, index) => deriveChild(family(account), 0, index).privateKey,
    familyPublicKey: (account, index) =>
      Buffer.from(deriveChild(family(account), 0, index).publicKey),
  };
}
