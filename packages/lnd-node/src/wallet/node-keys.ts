import type { HDKey } from "@scure/bip32";
import type { SignDigest } from "../crypto/public-key.ts";
import { signAs } from "../crypto/public-key.ts";
import type { ExtendedKey } from "../seed/extended-key.ts";
import { type AccountPath, deriveCoinKey, deriveNodeKey } from "../seed/node-key.ts";

/** The keys of an open wallet. They never leave the process. */
export interface NodeKeys {
  /** In the paths of lnd's own families: 0 on mainnet and 1 elsewhere. */
  readonly coinType: 0 | 1;
  /** The node's identity: a compressed public key, 33 bytes. */
  readonly identity: Buffer;
  /** Signs with the node's identity. */
  readonly sign: SignDigest;
  /** The public part of an account of the on-chain wallet. */
  account(path: AccountPath): HDKey;
  /** The public key of an address of the on-chain wallet. */
  addressKey(path: AccountPath, branch: 0 | 1, index: number): Uint8Array;
  /** The private key of an address of the on-chain wallet. */
  spendKey(path: AccountPath, branch: 0 | 1, index: number): Uint8Array;
  /** The private key of one of lnd's own families. */
  secretOfFamily(family: number, index: number): Uint8Array;
  /** A public key of one of lnd's own families: `m/1017'/coinType'/family'/0/index`. */
  ofFamily(family: number, index: number): Buffer;
  /** The private key of the identity or of a recently derived key. */
  secretOfDerived(publicKey: Buffer): Uint8Array | undefined;
}

/** lnd's own purpose in key paths. */
const lndPurpose = 1017;

/** How many wallets' keys are cached: the nodes of a cluster share one wallet. */
const maxWallets = 8;
const wallets = new Map<string, NodeKeys>();

/**
 * The keys derived from a seed's entropy. `coinType` is 0 on mainnet and 1 elsewhere. Deriving takes some milliseconds,
 * so nodes of one process with the same wallet share the result.
 */
export function createNodeKeys(entropy: Uint8Array, coinType: 0 | 1): NodeKeys {
  const name = `${coinType} ${Buffer.from(entropy).toString("hex")}`;
  const known = wallets.get(name);
  if (known !== undefined) return known;
  const keys = deriveKeys(entropy, coinType);
  const oldest = wallets.keys().next().value;
  if (wallets.size >= maxWallets && oldest !== undefined) wallets.delete(oldest);
  wallets.set(name, keys);
  return keys;
}

/** How many derived keys are kept for a wallet; deriving one takes some milliseconds. */
const maxKept = 256;

function deriveKeys(entropy: Uint8Array, coinType: 0 | 1): NodeKeys {
  const { privateKey, publicKey } = deriveNodeKey(entropy, coinType);
  const kept = new Map<string, ExtendedKey>();
  const keep = (name: string, derive: () => ExtendedKey): ExtendedKey => {
    const key = kept.get(name) ?? derive();
    const oldest = kept.keys().next().value;
    if (kept.size >= maxKept && !kept.has(name) && oldest !== undefined) kept.delete(oldest);
    kept.set(name, key);
    return key;
  };
  const accountKey = (path: AccountPath) =>
    keep(`${path.purpose}/${path.coinType}`, () => deriveCoinKey(entropy, path)).derive({
      number: path.account,
      isHardened: true,
    });
  const keyOf = (path: AccountPath, branch: 0 | 1, index: number) => {
    const name = `${path.purpose}/${path.coinType}/${path.account}/${branch}`;
    return keep(`${name}/${index}`, () =>
      keep(name, () => accountKey(path).derive({ number: branch })).derive({ number: index }),
    );
  };
  const family = (account: number) => ({ purpose: lndPurpose, coinType, account });
  return {
    coinType,
    identity: publicKey,
    sign: (digest) => signAs(publicKey, privateKey, digest),
    account: (path) => accountKey(path).toPublic(),
    addressKey: (path, branch, index) => keyOf(path, branch, index).publicKey,
    spendKey: (path, branch, index) => keyOf(path, branch, index).privateKey,
    secretOfDerived: (wanted) =>
      [{ publicKey, privateKey }, ...kept.values()].find((key) => wanted.equals(key.publicKey))
        ?.privateKey,
    secretOfFamily: (account, index) => keyOf(family(account), 0, index).privateKey,
    ofFamily: (account, index) => Buffer.from(keyOf(family(account), 0, index).publicKey),
  };
}
