import type { LndConfig } from "../config/lnd-config.ts";
import { ForeignDataError } from "../errors/foreign-data-error.ts";
import { startupTexts } from "../errors/index.ts";
import { hasChange } from "../versions/version-changes.ts";
import { DatabaseError, type KeyValueStore } from "./key-value-store.ts";
import { moveToNativeSql, validateNetwork } from "./native-sql.ts";
import type { ConnectPostgres } from "./postgres-connection.ts";
import { type PostgresEnvironment, parsePostgresDsn } from "./postgres-dsn.ts";
import { toStatementError } from "./postgres-failure.ts";
import { migrateNativeSql } from "./postgres-migrations.ts";
import { maxIdleConnections, PostgresPool } from "./postgres-pool.ts";
import { type PostgresDeps, PostgresStore } from "./postgres-store.ts";
import { nativeSqlTable, postgresTables } from "./postgres-tx.ts";

/** The pool size with `--db.postgres.maxconnections=0`, which means unlimited in lnd. */
const unlimitedConnections = 100;
/** The size of native SQL's own pool with `--db.postgres.maxconnections=0`. */
const defaultNativeConnections = 25;

/** The settings that `openPostgresBackend` reads. */
export interface PostgresBackendConfig extends Pick<LndConfig, "network" | "release"> {
  readonly db: Pick<LndConfig["db"], "postgres">;
}

/**
 * Opens `--db.backend=postgres` over the given connections. As in lnd, no timeout applies, so this
 * waits for as long as Postgres is frozen or a table is locked. Aborting the signal closes the
 * store. Rejects with a `DatabaseError` that has lnd's message, or with the signal's reason.
 *
 * Mirrors: lnd lncfg.DB.GetBackends.
 */
export async function openPostgresBackend(
  { db: { postgres }, network, release }: PostgresBackendConfig,
  deps: PostgresDeps,
  connect: ConnectPostgres,
  environment?: PostgresEnvironment,
): Promise<KeyValueStore> {
  const { clock, signal } = deps;
  const { usesNativeSql, skipsMigrations } = postgres;
  const pools: PostgresPool[] = [];
  const closePools = (reason?: string) => {
    for (const pool of pools) pool.close(reason);
  };
  const createPool = (defaultSize: number) => {
    const maxOpen = postgres.maxConnections > 0 ? postgres.maxConnections : defaultSize;
    const logins = parsePostgresDsn(postgres.dsn, environment);
    const pool = new PostgresPool({ logins, connect, maxOpen, clock });
    pools.push(pool);
    return pool;
  };
  signal.throwIfAborted();
  signal.addEventListener("abort", () => closePools((signal.reason as Error).message));
  let describe = startupTexts.postgresBackend;
  try {
    const pool = createPool(unlimitedConnections);
    await createTables(pool, usesNativeSql);
    await fillPool(pool);
    if (usesNativeSql && !skipsMigrations) {
      describe = startupTexts.nativeSqlMigrations;
      await migrateNativeSql(createPool(defaultNativeConnections), release, deps);
    }
    const store = new PostgresStore(pool, { ...deps, timeoutMs: postgres.timeoutMs });
    describe = startupTexts.databases;
    if (usesNativeSql && !skipsMigrations && hasChange(release, "sqlNetwork"))
      await validateNetwork(store, network);
    await moveToNativeSql(store, usesNativeSql);
    return { update: store.update, view: store.view, close: async () => closePools() };
  } catch (error) {
    closePools();
    signal.throwIfAborted();
    if (error instanceof ForeignDataError) throw error;
    throw new DatabaseError(describe((error as Error).message), { cause: error });
  }
}

async function createTables(pool: PostgresPool, usesNativeSql: boolean): Promise<void> {
  const { connection } = await pool.acquire();
  for (const table of postgresTables) {
    if (table === nativeSqlTable && !usesNativeSql) continue;
    await connection.run({ kind: "create", table }).catch((error) => {
      throw error instanceof ForeignDataError ? error : toStatementError(error);
    });
  }
  pool.release(connection);
}

/**
 * Opens the idle connections that lnd is left with after its subsystems have started concurrently.
 * They keep a node working while Postgres accepts no new logins.
 */
async function fillPool(pool: PostgresPool): Promise<void> {
  const taken = [];
  while (taken.length < maxIdleConnections && !pool.isExhausted) {
    const pooled = await pool.acquire().catch(() => undefined);
    if (pooled === undefined) break;
    taken.push(pooled.connection);
  }
  for (const connection of taken) pool.release(connection);
}
