import type { Random } from "@leaderlab/clock";
import { type BucketPath, updateBuckets, viewBuckets } from "../db/buckets.ts";
import type { KeyValueStore } from "../db/key-value-store.ts";
import { decrypt, encrypt } from "../wallet/wallet.ts";
import type { Opened } from "../wallet/wallet-loader.ts";
import { defaultRootKeyId, rootKeyBytes } from "./bake.ts";

const rootKeys: BucketPath = ["macaroondb", "macrootkeys"];
/** The maximum number of listed ids; more than are ever created. */
const maxIds = 10_000;

/** The keys that sign macaroons, by id (decimal digits). They are stored encrypted in the replicated store. */
export interface RootKeys {
  /** Undefined if it does not exist. */
  find(id: string): Promise<Buffer | undefined>;
  /** The key of an id, created if necessary. */
  findOrMake(id: string): Promise<Buffer>;
  /** Sorted by their digits, as bytes. */
  list(): Promise<readonly string[]>;
  /** Whether it existed. */
  delete(id: string): Promise<boolean>;
}

/**
 * The root keys of an open wallet. The default one is created, or replaced, as requested when the wallet was opened. A
 * macaroon of one node stays valid on the next leader.
 */
export async function openRootKeys(
  opened: Opened,
  store: KeyValueStore,
  random: Random,
): Promise<RootKeys> {
  const { dataKey } = opened.wallet;
  const findOrMake = (id: string, given?: { readonly key?: Buffer; readonly replace?: boolean }) =>
    updateBuckets(store, async (tx) => {
      const stored = await tx.get(rootKeys, id);
      const keeps = stored !== undefined && !given?.replace && given?.key === undefined;
      if (keeps) return decrypt(dataKey, stored);
      const key = given?.key ?? Buffer.from(random.nextBytes(rootKeyBytes));
      await tx.put(rootKeys, id, encrypt(dataKey, key, random));
      return key;
    });
  await findOrMake(defaultRootKeyId, {
    ...(opened.rootKey !== undefined && { key: opened.rootKey }),
    replace: opened.replaceRootKey === true,
  });
  return {
    async find(id) {
      const stored = await viewBuckets(store, (view) => view.get(rootKeys, id));
      return stored && decrypt(dataKey, stored);
    },
    findOrMake: (id) => findOrMake(id),
    list: () =>
      viewBuckets(store, async (view) => {
        const found = await view.scan(rootKeys, { from: "0", to: ":", limit: maxIds });
        return found.map(({ name }) => name);
      }),
    delete: (id) =>
      updateBuckets(store, async (tx) => {
        const stored = await tx.get(rootKeys, id);
        if (stored !== undefined) tx.delete(rootKeys, id);
        return stored !== undefined;
      }),
  };
}
