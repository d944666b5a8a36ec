import type { Random } from "@leaderlab/clock";
import { type BucketPath, type BucketTx, updateBuckets, viewBuckets } from "../db/buckets.ts";
import { DatabaseError, type KeyValueStore } from "../db/key-value-store.ts";
import { macaroonReasons } from "../errors/index.ts";
import { decrypt, encrypt } from "../wallet/wallet.ts";
import type { UnlockResult } from "../wallet/wallet-loader.ts";
import { defaultRootKeyId, rootKeyBytes } from "./bake.ts";

const rootKeysBucket: BucketPath = ["macaroondb", "macrootkeys"];
/** The maximum number of ids that `list` returns. */
const maxIds = 10_000;

/**
 * The keys that sign macaroons, by decimal id. They are stored encrypted in the shared database.
 */
export interface RootKeys {
  /** Returns a root key, or undefined if it does not exist. Rejects if the database was wiped. */
  find(id: string): Promise<Buffer | undefined>;
  /** Returns a root key, and creates it if necessary. */
  findOrCreate(id: string): Promise<Buffer>;
  /** Returns all ids in lexicographic order. */
  list(): Promise<readonly string[]>;
  /** Deletes a root key, and returns whether it existed. */
  delete(id: string): Promise<boolean>;
}

/**
 * Opens the root keys of an unlocked wallet. Creates the default key if it is missing, and replaces
 * every key if the unlock call requested that. Mirrors: lnd RootKeyStorage.GenerateNewRootKey.
 */
export async function openRootKeys(
  unlockResult: UnlockResult,
  store: KeyValueStore,
  random: Random,
): Promise<RootKeys> {
  const { dataKey } = unlockResult.wallet;
  const put = async (tx: BucketTx, id: string, given?: Buffer) => {
    const key = given ?? Buffer.from(random.nextBytes(rootKeyBytes));
    await tx.put(rootKeysBucket, id, encrypt(dataKey, key, random));
    return key;
  };
  const list = () =>
    viewBuckets(store, async (view) => {
      const entries = await view.scan(rootKeysBucket, { from: "0", to: ":", limit: maxIds });
      return entries.map(({ name }) => name);
    });
  const { rootKey, replaceRootKey } = unlockResult;
  const revokedIds = replaceRootKey ? await list() : [];
  await updateBuckets(store, async (tx) => {
    const stored = await tx.get(rootKeysBucket, defaultRootKeyId);
    if (stored === undefined || rootKey !== undefined) await put(tx, defaultRootKeyId, rootKey);
    for (const id of revokedIds) await put(tx, id);
  });
  /** The key that was found last. Every call reads it again, but it rarely needs decrypting. */
  let recent: { readonly stored: Buffer; readonly key: Buffer } | undefined;
  return {
    async find(id) {
      const stored = await viewBuckets(store, async (view) => {
        const hasBucket = await view.hasBucket(rootKeysBucket);
        const key = await view.get(rootKeysBucket, id);
        if (key === undefined && !hasBucket)
          throw new DatabaseError(macaroonReasons.bucketNotFound);
        return key;
      });
      if (stored === undefined) return undefined;
      if (!recent?.stored.equals(stored)) recent = { stored, key: decrypt(dataKey, stored) };
      return recent.key;
    },
    findOrCreate: (id) =>
      updateBuckets(store, async (tx) => {
        const stored = await tx.get(rootKeysBucket, id);
        return stored === undefined ? put(tx, id) : decrypt(dataKey, stored);
      }),
    list,
    delete: (id) =>
      updateBuckets(store, async (tx) => {
        const stored = await tx.get(rootKeysBucket, id);
        if (stored !== undefined) tx.delete(rootKeysBucket, id);
        return stored !== undefined;
      }),
  };
}

/** Reads the key that signs the node's macaroon files, without creating it. */
export async function readDefaultRootKey(
  dataKey: Buffer,
  store: KeyValueStore,
): Promise<Buffer | undefined> {
  const stored = await viewBuckets(store, (view) => view.get(rootKeysBucket, defaultRootKeyId));
  return stored && decrypt(dataKey, stored);
}
