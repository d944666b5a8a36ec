import { workInTurns } from "@leaderlab/clock";
import {
  type BucketPath,
  type KeyValueStore,
  type NodeKeys,
  numberKey,
  updateBuckets,
  viewBuckets,
} from "@leaderlab/lnd-node";
import pLimit from "p-limit";
import { type AddressKind, publicKeyToAddress } from "../chain/address.ts";
import type { NetworkParams } from "../chain/network-params.ts";
import { addressToScript } from "../chain/script.ts";

/** The BIP 43 purpose for each address type. Mirrors: BIP 49, 84, 86. */
export const purposes: { readonly [K in AddressKind]: number } = {
  nested: 49,
  witness: 84,
  taproot: 86,
};

/** An address that the wallet has issued, with its derivation path. */
export interface IssuedAddress {
  readonly address: string;
  readonly kind: AddressKind;
  readonly branch: 0 | 1;
  readonly index: number;
  readonly publicKey: Uint8Array;
  /** The output script in hex. */
  readonly script: string;
}

/** Issues the addresses of the default account in sequence. */
export interface AddressBook {
  /** Returns a new address, from the change branch if `isChange` is set. */
  next(kind: AddressKind, isChange?: boolean): Promise<string>;
  /** Returns the most recently issued address, or issues the first one. */
  unused(kind: AddressKind): Promise<string>;
  /** Returns a receiving address without issuing it. */
  peek(kind: AddressKind, index: number): IssuedAddress;
  /** Marks the receiving addresses up to `index` as issued. */
  issueThrough(kind: AddressKind, index: number): Promise<void>;
  /** Returns every address issued so far, including by earlier leaders. */
  issued(): Promise<readonly IssuedAddress[]>;
  /** Returns the next index in one of lnd's key families, starting at 0. */
  nextKeyIndex(family: number): Promise<number>;
}

/**
 * Creates a wallet's address book. The last index of each branch is stored in the database, but it
 * is read only once and then cached. So in a split brain, two nodes issue the same addresses
 * without noticing, as with lnd. Mirrors: the account cache of btcwallet waddrmgr ScopedKeyManager.
 */
export function createAddressBook(
  store: KeyValueStore,
  keys: NodeKeys,
  network: NetworkParams,
  isSettingUp?: () => boolean,
): AddressBook {
  const deriveAddress = createDeriver(keys, network);
  const lastIndexes = new Map<string, number>();
  // `advance` continues from a counter as it was first read. Unlike `lastIndexes`, this does not
  // answer `getLastIndex`, which must see other nodes' addresses until this process issues one.
  const loadedIndexes = new Map<string, number>();
  const queue = pLimit(1);
  /** Advances a counter by `step`, but to at least `min`, and returns the new index. */
  const advance = (counter: string, step: 0 | 1, min = 0): Promise<number> =>
    queue(async () => {
      const path: BucketPath = ["walletdb", "waddrmgr", "scope", `last-${counter}`];
      const cached = lastIndexes.get(counter) ?? loadedIndexes.get(counter);
      const index = await updateBuckets(store, async (tx) => {
        const last = cached ?? (await tx.get(path, "index"))?.readUInt32BE() ?? -1;
        const next = Math.max(min, last + step);
        if (next !== last) {
          await tx.put(path, "index", Buffer.from(numberKey(next, 4), "latin1"));
        }
        return next;
      });
      lastIndexes.set(counter, index);
      return index;
    });
  /** Returns a counter's last index, or -1 if nothing has been issued. */
  const getLastIndex = async (counter: string): Promise<number> => {
    // Wait for the counters that are being advanced.
    await queue(() => {});
    // While a lab is being set up, no other node issues addresses.
    const cached =
      lastIndexes.get(counter) ?? (isSettingUp?.() ? loadedIndexes.get(counter) : undefined);
    if (cached !== undefined) return cached;
    const path: BucketPath = ["walletdb", "waddrmgr", "scope", `last-${counter}`];
    const index = await viewBuckets(
      store,
      async (view) => (await view.get(path, "index"))?.readUInt32BE() ?? -1,
    );
    if (!loadedIndexes.has(counter)) loadedIndexes.set(counter, index);
    return index;
  };
  return {
    issued: createIssuedList(getLastIndex, deriveAddress, getAddressCache(keys, network)),
    async next(kind, isChange = false) {
      const branch = isChange ? 1 : 0;
      return deriveAddress(kind, branch, await advance(`${purposes[kind]}-${branch}`, 1)).address;
    },
    peek: (kind, index) => deriveAddress(kind, 0, index),
    issueThrough: async (kind, index) => void (await advance(`${purposes[kind]}-0`, 0, index)),
    nextKeyIndex: (family) => advance(`family-${family}`, 1),
    unused: async (kind) => deriveAddress(kind, 0, await advance(`${purposes[kind]}-0`, 0)).address,
  };
}

function createDeriver(keys: NodeKeys, network: NetworkParams) {
  return (kind: AddressKind, branch: 0 | 1, index: number): IssuedAddress => {
    // lnd uses coin type 0 for these accounts on every network.
    const path = { purpose: purposes[kind], coinType: 0, account: 0 };
    const publicKey = keys.addressKey(path, branch, index);
    const address = publicKeyToAddress(publicKey, kind, network);
    const script = addressToScript(address, network) ?? "";
    return { address, kind, branch, index, publicKey, script };
  };
}

/** Derived addresses by purpose and branch, in index order. */
type AddressCache = Map<string, IssuedAddress[]>;

/**
 * Caches derived addresses per wallet and network, so that the next leader in this process can
 * reuse them.
 */
const addressCaches = new WeakMap<NodeKeys, Map<string, AddressCache>>();

function getAddressCache(keys: NodeKeys, { name }: NetworkParams): AddressCache {
  const byNetwork = addressCaches.get(keys) ?? new Map<string, AddressCache>();
  addressCaches.set(keys, byNetwork);
  const cached = byNetwork.get(name) ?? new Map<string, IssuedAddress[]>();
  byNetwork.set(name, cached);
  return cached;
}

/**
 * How many addresses are derived before yielding to the event loop. Each takes a millisecond or
 * two.
 */
const derivationBatchSize = 10;

/** Creates `AddressBook.issued`, which derives each address only once. */
function createIssuedList(
  getLastIndex: (counter: string) => Promise<number>,
  deriveAddress: (kind: AddressKind, branch: 0 | 1, index: number) => IssuedAddress,
  cached: AddressCache,
): AddressBook["issued"] {
  function* derive(list: IssuedAddress[], last: number, kind: AddressKind, branch: 0 | 1) {
    while (list.length <= last) {
      list.push(deriveAddress(kind, branch, list.length));
      yield;
    }
  }
  const list = async (kind: AddressKind, branch: 0 | 1): Promise<readonly IssuedAddress[]> => {
    const counter = `${purposes[kind]}-${branch}`;
    const last = await getLastIndex(counter);
    const addresses = cached.get(counter) ?? [];
    cached.set(counter, addresses);
    await workInTurns(derive(addresses, last, kind, branch), derivationBatchSize);
    return addresses.slice(0, last + 1);
  };
  return async () => {
    const kinds = Object.keys(purposes) as AddressKind[];
    return (await Promise.all(kinds.flatMap((kind) => [list(kind, 0), list(kind, 1)]))).flat();
  };
}
