import { workInTurns } from "@leaderlab/clock";
import {
  type BucketPath,
  type KeyValueStore,
  type NodeKeys,
  numberName,
  updateBuckets,
  viewBuckets,
} from "@leaderlab/lnd-node";
import { type AddressKind, addressOf } from "../chain/address.ts";
import type { NetworkParams } from "../chain/network-params.ts";
import { scriptOfAddress } from "../chain/script.ts";

/** The purpose number of each kind of address. Mirrors: BIP 49, 84, 86. */
export const purposes: { readonly [K in AddressKind]: number } = {
  nested: 49,
  witness: 84,
  taproot: 86,
};

/** An address that was handed out, and the place of its key. */
export interface IssuedAddress {
  readonly address: string;
  readonly kind: AddressKind;
  readonly branch: 0 | 1;
  readonly index: number;
  readonly publicKey: Uint8Array;
  /** Its output script, in hexadecimal. */
  readonly script: string;
}

/** The addresses of the default account, handed out one after the other. */
export interface AddressBook {
  /** A new address; `isChange` for one of the wallet's change addresses. */
  next(kind: AddressKind, isChange?: boolean): Promise<string>;
  /** The last one handed out, or a first one: none of them has been paid. */
  unused(kind: AddressKind): Promise<string>;
  /** Every address that was handed out, also by an earlier leader. */
  issued(): Promise<readonly IssuedAddress[]>;
  /** The index of the next key of one of lnd's own families, from 0 on. */
  nextKeyIndex(family: number): Promise<number>;
}

/**
 * The addresses of a wallet. The last index of each series is stored in the node's database, but read there only once:
 * from then on the node uses its own memory. So two nodes that serve one database at the same time hand out the same
 * addresses, and neither notices. Mirrors: btcwallet waddrmgr ScopedKeyManager, its account cache.
 */
export function createAddressBook(
  store: KeyValueStore,
  keys: NodeKeys,
  network: NetworkParams,
): AddressBook {
  const addressAt = (kind: AddressKind, branch: 0 | 1, index: number): IssuedAddress => {
    // lnd uses coin type 0 for the accounts of these purposes, on every network.
    const path = { purpose: purposes[kind], coinType: 0, account: 0 };
    const publicKey = keys.addressKey(path, branch, index);
    const address = addressOf(publicKey, kind, network);
    const script = scriptOfAddress(address, network) ?? "";
    return { address, kind, branch, index, publicKey, script };
  };
  const reached = new Map<string, number>();
  let queue: Promise<unknown> = Promise.resolve();
  /** Advances a series by `step` indexes, but at least to the first one; returns the new index. */
  const advance = (series: string, step: 0 | 1): Promise<number> => {
    const moved = queue.then(async () => {
      const path: BucketPath = ["walletdb", "waddrmgr", "scope", `last-${series}`];
      const known = reached.get(series);
      const index = await updateBuckets(store, async (tx) => {
        const last = known ?? (await tx.get(path, "index"))?.readUInt32BE() ?? -1;
        const next = Math.max(0, last + step);
        if (next !== last) {
          await tx.put(path, "index", Buffer.from(numberName(next, 4), "latin1"));
        }
        return next;
      });
      reached.set(series, index);
      return index;
    });
    queue = moved.catch(() => {});
    return moved;
  };
  /** The last index of a series; -1: none was handed out. */
  const lastOf = async (series: string): Promise<number> => {
    await queue;
    const known = reached.get(series);
    if (known !== undefined) return known;
    const path: BucketPath = ["walletdb", "waddrmgr", "scope", `last-${series}`];
    return viewBuckets(
      store,
      async (view) => (await view.get(path, "index"))?.readUInt32BE() ?? -1,
    );
  };
  return {
    issued: createIssuedList(lastOf, addressAt, derivedOf(keys, network)),
    async next(kind, isChange = false) {
      const branch = isChange ? 1 : 0;
      return addressAt(kind, branch, await advance(`${purposes[kind]}-${branch}`, 1)).address;
    },
    nextKeyIndex: (family) => advance(`family-${family}`, 1),
    unused: async (kind) => addressAt(kind, 0, await advance(`${purposes[kind]}-0`, 0)).address,
  };
}

/** Addresses by series, in the order of their indexes. */
type Derived = Map<string, IssuedAddress[]>;

/** What was derived from a wallet's keys: the next leader in this process has it at once. */
const derived = new WeakMap<NodeKeys, Map<string, Derived>>();

function derivedOf(keys: NodeKeys, { name }: NetworkParams): Derived {
  const byNetwork = derived.get(keys) ?? new Map<string, Derived>();
  derived.set(keys, byNetwork);
  const known = byNetwork.get(name) ?? new Map<string, IssuedAddress[]>();
  byNetwork.set(name, known);
  return known;
}

/** Deriving one takes a millisecond or two. */
const derivedPerTurn = 10;

/** Lists what was handed out; each address is derived once. */
function createIssuedList(
  lastOf: (series: string) => Promise<number>,
  addressAt: (kind: AddressKind, branch: 0 | 1, index: number) => IssuedAddress,
  known: Derived,
): AddressBook["issued"] {
  function* derive(list: IssuedAddress[], last: number, kind: AddressKind, branch: 0 | 1) {
    while (list.length <= last) {
      list.push(addressAt(kind, branch, list.length));
      yield;
    }
  }
  const list = async (kind: AddressKind, branch: 0 | 1): Promise<readonly IssuedAddress[]> => {
    const series = `${purposes[kind]}-${branch}`;
    const last = await lastOf(series);
    const all = known.get(series) ?? [];
    known.set(series, all);
    await workInTurns(derive(all, last, kind, branch), derivedPerTurn);
    return all.slice(0, last + 1);
  };
  return async () => {
    const kinds = Object.keys(purposes) as AddressKind[];
    return (await Promise.all(kinds.flatMap((kind) => [list(kind, 0), list(kind, 1)]))).flat();
  };
}
