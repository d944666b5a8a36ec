import type { LndConfig } from "../config/lnd-config.ts";
import { postgresTexts } from "../errors/postgres-texts.ts";
import { getDatabaseFormat } from "../versions/database-changes.ts";
import { hasChange } from "../versions/version-changes.ts";
import { type BucketPath, updateBuckets, viewBuckets } from "./buckets.ts";
import type { PostgresPool } from "./postgres-pool.ts";
import { type PostgresDeps, PostgresStore } from "./postgres-store.ts";

const tracker: BucketPath = ["channeldb", "migration-tracker"];

/**
 * Goes through the schema migrations of `--db.use-native-sql`, and records each as applied.
 *
 * Before 0.22, lnd creates a migration driver for each step and never closes it, and each driver keeps one
 * connection. If the pool is too small for all pending steps, the start hangs forever, with the
 * election key held. The next start continues from the last recorded step.
 *
 * Mirrors: lnd sqldb.ApplyMigrations. Deviates: the steps change no schema.
 */
export async function migrateNativeSql(
  pool: PostgresPool,
  release: LndConfig["release"],
  deps: PostgresDeps,
): Promise<void> {
  const latest = getDatabaseFormat(release).sqlMigrations;
  const store = new PostgresStore(pool, { ...deps, timeoutMs: 0 });
  const current = Number((await viewBuckets(store, (view) => view.get(tracker, "version"))) ?? 0);
  if (current >= latest) return;
  // At these two versions, lnd first creates a driver just to read the schema's version.
  const readsSchemaVersion = current === 0 || current === 2;
  const needed = latest - current + Number(readsSchemaVersion) + 1;
  const leakConnection = async () => {
    if (hasChange(release, "migrationConnections")) return;
    await pool.acquire();
    if (pool.isExhausted) deps.log?.("WRN", "SQLD", postgresTexts.migrationsStuck(needed));
  };
  if (readsSchemaVersion) await leakConnection();
  for (let version = current + 1; version <= latest; version++) {
    await leakConnection();
    await updateBuckets(store, (tx) => tx.put(tracker, "version", Buffer.from(String(version))));
  }
}
