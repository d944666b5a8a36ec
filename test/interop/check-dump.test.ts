/** Runs the restore of "If a migration fails" in the operations guide on a real Postgres. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, type TestContext, test } from "node:test";
import { startPostgresForFence } from "../harness/fenced-postgres.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { createFencedDatabase, query } from "../real-cluster/fenced-database.ts";
import {
  readBlock,
  readRestore,
  runBlock,
  startBlock,
  toPostgresShell,
} from "../real-cluster/operations/guide.ts";

/** One channel, whose state is three buckets deep, and an invoice. */
const channels = `CREATE TABLE channeldb_kv (key bytea, value bytea, parent_id bigint, id bigserial);
  INSERT INTO channeldb_kv (key, value, parent_id) VALUES ('open-chan-bucket', NULL, NULL),
    ('closed-chan-bucket', NULL, NULL), ('invoices', NULL, NULL), ('peer', NULL, 1),
    ('channel', NULL, 4), ('commitment', 'first', 5)`;
const wallets = {
  "a key-value wallet": "walletdb_kv",
  "an SQL wallet": "btcwallet.addresses",
};
const failedMigration = `CREATE TABLE payments ();
  INSERT INTO channeldb_kv (key, value, parent_id) VALUES ('invoice-tombstone', '1', 3)`;

/** Dumps a fenced database as the guide to native SQL does. */
async function setUp(t: TestContext, walletTable: string, sql = "") {
  const { toDsn, admin: server } = await startPostgresForFence(t);
  await server.query("DROP USER lnd_1, lnd_2");
  const { admin } = await createFencedDatabase(toDsn("lab"), "lnd");
  const wallet = `CREATE SCHEMA btcwallet; CREATE TABLE ${walletTable} AS SELECT 1 AS entry`;
  await query(admin, channels, wallet, sql);
  const folder = temporaryFolder();
  t.after(() => folder[Symbol.dispose]());
  const shell = toPostgresShell(admin, folder.path);
  await runBlock(readBlock("native-sql", "pg_dump"), shell);
  /** Runs the block as if it were pasted into a terminal, which goes on after an error. */
  const restore = async () => {
    const block = startBlock(`set +e\n${readRestore()}`, shell);
    const { code } = await block.ended;
    const { rows } = await server.query(
      "SELECT datname FROM pg_database WHERE NOT datistemplate AND datname <> 'postgres' ORDER BY 1",
    );
    return { code, output: block.output, databases: rows.map(({ datname }) => datname) };
  };
  return { admin, restore, dumpPath: join(folder.path, "lnd.dump") };
}

describe("a dump", {
  ...needs(parts.postgres, parts.bash),
  timeout: 240_000,
  concurrency: 2,
}, () => {
  for (const [name, table] of Object.entries(wallets)) {
    test(`with ${name} is restored only while it has the current channels and wallet`, async (t) => {
      const { admin, restore } = await setUp(t, table);
      await query(admin, failedMigration);
      for (const [change, undo] of [
        [
          "UPDATE channeldb_kv SET value = 'second' WHERE key = 'commitment'",
          "UPDATE channeldb_kv SET value = 'first' WHERE key = 'commitment'",
        ],
        [
          "INSERT INTO channeldb_kv (key, parent_id) VALUES ('closed', 2)",
          "DELETE FROM channeldb_kv WHERE key = 'closed'",
        ],
        [`INSERT INTO ${table} VALUES (2)`, `DELETE FROM ${table} WHERE entry = 2`],
      ] as const) {
        await query(admin, change);
        const { code, output, databases } = await restore();
        assert.match(output, /has changed its channels or its wallet/, change);
        assert.deepEqual([code, databases], [1, ["lnd"]]);
        await query(admin, undo);
      }
      const { code, output, databases } = await restore();
      assert.deepEqual([code, databases], [0, ["lnd", "lnd_failed"]], output);
      assert.deepEqual(await query(admin, "SELECT FROM pg_class WHERE relname = 'payments'"), []);
    });
  }

  test("is not restored if the channels cannot be found, or if it is empty", async (t) => {
    const moved = "DELETE FROM channeldb_kv WHERE key = 'open-chan-bucket'";
    const { restore, dumpPath } = await setUp(t, "walletdb_kv", moved);
    for (const reason of [/not where this script expects them/, /the dump cannot be read/]) {
      const { code, output, databases } = await restore();
      assert.match(output, reason);
      assert.deepEqual([code, databases], [1, ["lnd"]]);
      writeFileSync(dumpPath, "");
    }
  });
});
