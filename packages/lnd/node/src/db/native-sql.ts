import type { LndConfig } from "../config/lnd-config.ts";
import { postgresTexts } from "../errors/postgres-texts.ts";
import { type BucketPath, updateBuckets, viewBuckets } from "./buckets.ts";
import { DatabaseError, type KeyValueStore } from "./key-value-store.ts";
import { nativeSqlPrefix } from "./postgres-tx.ts";
import { prefixStore } from "./prefix-store.ts";

const metadata: BucketPath = ["channeldb", "metadata"];
const chainParams: BucketPath = ["channeldb", "chain-params"];
const tombstoneName = "invoice-tombstone";
/** How many rows each transaction of the migration copies. */
const pageSize = 1000;

/**
 * Returns the store for invoices and payments. With `--db.use-native-sql` on Postgres, they are not
 * in channeldb's table, so a lock on it does not block them.
 */
export function selectPaymentsStore(store: KeyValueStore, db: LndConfig["db"]): KeyValueStore {
  const isNative = db.backend === "postgres" && db.postgres.usesNativeSql;
  return isNative ? prefixStore(store, nativeSqlPrefix) : store;
}

/**
 * Records the network in a database that has none. Rejects with a `DatabaseError` if it has another.
 * Mirrors: lnd chainparams.ValidateNetwork.
 */
export function validateNetwork(
  store: KeyValueStore,
  network: LndConfig["network"],
): Promise<void> {
  return updateBuckets(store, async (tx) => {
    const stored = (await tx.get(chainParams, "network"))?.toString();
    if (stored === undefined) await tx.put(chainParams, "network", Buffer.from(network));
    else if (stored !== network)
      throw new DatabaseError(postgresTexts.networkMismatch(stored, network));
  });
}

/**
 * Copies channeldb to native SQL's table at the first start with `--db.use-native-sql`. As in lnd,
 * there is no way back: rejects with a `DatabaseError` if a later start omits the flag.
 */
export async function moveToNativeSql(store: KeyValueStore, usesNativeSql: boolean): Promise<void> {
  const tombstone = await viewBuckets(store, (view) => view.get(metadata, tombstoneName));
  if (tombstone !== undefined && !usesNativeSql) throw new DatabaseError(postgresTexts.tombstoned);
  if (tombstone !== undefined || !usesNativeSql) return;
  const target = prefixStore(store, nativeSqlPrefix);
  // Bucket ids are hashes, so a key does not tell whether it is an invoice's. All keys are copied.
  const end = Buffer.from("channeldc");
  for (let start = Buffer.from("channeldb"); ;) {
    const page = await store.view((view) => view.scan(start, end, { limit: pageSize }));
    const last = page.at(-1);
    if (last === undefined) break;
    await target.update(async (tx) => {
      for (const { key, value } of page) tx.put(key, value);
    });
    start = Buffer.concat([last.key, Buffer.of(0)]);
  }
  await updateBuckets(store, (tx) => tx.put(metadata, tombstoneName, Buffer.from("1")));
}
