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
import { type Account, defaultAccounts, purposes, toAccountPath } from "./accounts.ts";

/** An address that the wallet has issued, with its derivation path. */
export interface IssuedAddress {
  readonly address: string;
  readonly account: Account;
  readonly kind: AddressKind;
  readonly branch: 0 | 1;
  readonly index: number;
  readonly publicKey: Uint8Array;
  /** The output script in hex. */
  readonly script: string;
}

/** Issues the addresses of each account in sequence. */
export interface AddressBook {
  /** The default accounts, and then the named ones in the order of their creation. */
  readonly accounts: readonly Account[];
  /** Returns a new address, from the change branch if `isChange` is set. */
  next(account: Account, isChange?: boolean): Promise<string>;
  /** Returns a receiving address of a default account without issuing it. */
  peek(kind: AddressKind, index: number): IssuedAddress;
  /** Marks the receiving addresses up to `index` as issued. */
  issueThrough(kind: AddressKind, index: number): Promise<void>;
  /** Returns every address issued so far, including by earlier leaders. */
  issued(): Promise<readonly IssuedAddress[]>;
  /** Returns the next index in one of lnd's key families, starting at 0. */
  nextKeyIndex(family: number): Promise<number>;
  /** Returns whether a key family has an account. The first 256 have one from the start. */
  hasFamily(family: number): Promise<boolean>;
  /** Creates the account of a key family, unless it has one. */
  addFamily(family: number): Promise<void>;
}

/** The number of key families that every wallet has. */
export const keyFamilyCount = 256;

/** The options of `createAddressBook`. */
export interface AddressBookOptions {
  readonly isSettingUp?: (() => boolean) | undefined;
  readonly listNamedAccounts?: () => readonly Account[];
}

/** Returns the addresses that belong to an account. */
export function filterByAccount(
  issued: readonly IssuedAddress[],
  { name, kind }: Account,
): readonly IssuedAddress[] {
  return issued.filter((entry) => entry.account.name === name && entry.kind === kind);
}

/** Returns the database key of the address counter for one branch of an account. */
function toCounter({ kind, number }: Account, branch: 0 | 1): string {
  return `${purposes[kind]}-${branch}${number === 0 ? "" : `-${number}`}`;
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
  { isSettingUp, listNamedAccounts }: AddressBookOptions = {},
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
  const listAccounts = () => [...Object.values(defaultAccounts), ...(listNamedAccounts?.() ?? [])];
  const listIssued = createIssuedList(getLastIndex, deriveAddress, getAddressCache(keys, network));
  return {
    get accounts() {
      return listAccounts();
    },
    issued: () => listIssued(listAccounts()),
    async next(account, isChange = false) {
      const branch = isChange ? 1 : 0;
      return deriveAddress(account, branch, await advance(toCounter(account, branch), 1)).address;
    },
    peek: (kind, index) => deriveAddress(defaultAccounts[kind], 0, index),
    issueThrough: async (kind, index) =>
      void (await advance(toCounter(defaultAccounts[kind], 0), 0, index)),
    nextKeyIndex: (family) => advance(`family-${family}`, 1),
    hasFamily: async (family) =>
      family < keyFamilyCount || (await getLastIndex(`account-${family}`)) >= 0,
    async addFamily(family) {
      if (family >= keyFamilyCount) await advance(`account-${family}`, 0);
    },
  };
}

function createDeriver(keys: NodeKeys, network: NetworkParams) {
  return (account: Account, branch: 0 | 1, index: number): IssuedAddress => {
    const { kind } = account;
    const publicKey = keys.addressKey(toAccountPath(account), branch, index);
    const address = publicKeyToAddress(publicKey, kind, network);
    const script = addressToScript(address, network) ?? "";
    return { address, account, kind, branch, index, publicKey, script };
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

/** Creates a function that lists the addresses of accounts, and derives each only once. */
function createIssuedList(
  getLastIndex: (counter: string) => Promise<number>,
  deriveAddress: (account: Account, branch: 0 | 1, index: number) => IssuedAddress,
  cached: AddressCache,
) {
  function* derive(list: IssuedAddress[], last: number, account: Account, branch: 0 | 1) {
    while (list.length <= last) {
      list.push(deriveAddress(account, branch, list.length));
      yield;
    }
  }
  const list = async (account: Account, branch: 0 | 1): Promise<readonly IssuedAddress[]> => {
    const counter = toCounter(account, branch);
    const last = await getLastIndex(counter);
    const addresses = cached.get(`${counter} ${account.name}`) ?? [];
    cached.set(`${counter} ${account.name}`, addresses);
    await workInTurns(derive(addresses, last, account, branch), derivationBatchSize);
    return addresses.slice(0, last + 1);
  };
  return async (accounts: readonly Account[]) =>
    (await Promise.all(accounts.flatMap((account) => [list(account, 0), list(account, 1)]))).flat();
}
