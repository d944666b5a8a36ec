/** Runs the takeover of examples/cluster/fence.sql on a real Postgres. */
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import type pg from "pg";
import {
  denied,
  fenceSql,
  lndSql,
  startFencedPostgres,
  startPostgresForFence,
} from "../harness/fenced-postgres.ts";
import { attemptLateWrite } from "../harness/late-write.ts";
import { needs, parts } from "../harness/required-part.ts";

const { open, write } = lndSql;
const clock = createRealClock();

/** Waits until a session matches the condition. */
async function awaitSession(admin: pg.Client, condition: string, signal: AbortSignal) {
  const query = `SELECT FROM pg_stat_activity WHERE pid <> pg_backend_pid() AND ${condition}`;
  while ((await admin.query(query)).rowCount === 0) await clock.sleep(20, signal);
}

describe("a takeover", { ...needs(parts.postgres), timeout: 240_000, concurrency: 3 }, () => {
  test("keeps the channel of simulated nodes", async (t) => {
    const { toDsn, readStatus } = await startFencedPostgres(t);
    const postgres = ["lnd_1", "lnd_2"].map(toDsn);
    assert.deepEqual(await attemptLateWrite({ postgres }), ["lnd-1 exited with 1", 1]);
    assert.deepEqual((await readStatus()).holders, ["lnd_2"]);
  });

  test("does not, once the fence has been removed as its file says", async (t) => {
    const { toDsn, admin } = await startFencedPostgres(t);
    await admin.query(/^-- +(DROP SCHEMA .*)/m.exec(fenceSql)?.[1] ?? assert.fail());
    assert.equal((await admin.query("TABLE pg_event_trigger")).rowCount, 0);
    assert.deepEqual(await attemptLateWrite({ postgres: toDsn("lnd_1") }), ["closed", 0]);
  });

  test("ends open transactions, and only the sessions in its way", async (t) => {
    const { admin, connect, run } = await startFencedPostgres(t);
    await run("lnd_1", open);
    const [old, backup, monitor] = [
      await connect("lnd_1"),
      await connect("lab"),
      await connect("lab"),
    ];
    await old.query(`BEGIN; ${write}`);
    await backup.query("BEGIN; TABLE channeldb_kv");
    const sequenceReader = await connect("lab");
    await sequenceReader.query("BEGIN; TABLE pg_sequences");
    await monitor.query("BEGIN; TABLE pg_stat_activity");
    await run("lnd_2", open);
    await assert.rejects(old.query("COMMIT"));
    await assert.rejects(backup.query("COMMIT"));
    await monitor.query("COMMIT");
    for (const login of ["lnd_1", "lnd_3"]) await assert.rejects(run(login, write), denied);
    assert.equal((await run("lnd_2", "TABLE channeldb_kv")).rowCount, 0);

    await monitor.query("BEGIN; TABLE channeldb_kv");
    await run("lnd_2", open);
    await monitor.query("COMMIT");
    await admin.query("CREATE SCHEMA reports");
    await run("lnd_2", write);
  });

  test("first waits for the old leader, but not beyond a statement_timeout", async (t) => {
    const { admin, connect, run } = await startFencedPostgres(t);
    await run("lnd_1", open);
    await connect("lnd_1");
    await Promise.all([
      run("lnd_2", open),
      awaitSession(admin, "usename = 'lnd_2' AND wait_event = 'PgSleep'", t.signal),
    ]);
    await connect("lnd_2");
    await run("lnd_1", open, "&statement_timeout=2900");
    await run("lnd_1", write);
  });

  test("fails, and changes nothing, if it cannot get its locks", async (t) => {
    const { admin, run, readStatus } = await startFencedPostgres(t);
    await run("lnd_1", open);
    await admin.query("ALTER ROLE lnd_2 SET deadlock_timeout = 10");
    await admin.query("BEGIN; LOCK lnd_fence.nodes IN SHARE MODE");
    await assert.rejects(run("lnd_2", open), /lnd_2 could not lock lnd's tables/);
    assert.deepEqual((await readStatus()).holders, ["lnd_1"]);
  });

  test("passes on what lnd's migrations could alter, and nothing else", async (t) => {
    const { admin, run } = await startFencedPostgres(t);
    await run("lnd_1", open);
    await run(
      "lnd_1",
      "CREATE TYPE state AS ENUM ('a'); CREATE SEQUENCE next; CREATE VIEW v AS SELECT 1",
    );
    await admin.query("CREATE DATABASE other OWNER lnd_1");
    await admin.query(`ALTER DATABASE postgres OWNER TO lnd_1; CREATE TABLE notes ();
      CREATE SCHEMA reports AUTHORIZATION lnd_1 CREATE TABLE totals ()`);
    await run("lnd_2", open);
    await run("lnd_2", "ALTER TYPE state ADD VALUE 'b'; SELECT nextval('next'); DROP VIEW v");
    const { rows } = await admin.query(`
      SELECT pg_describe_object(classid, objid, 0) AS object FROM pg_shdepend
      WHERE deptype = 'o' AND refobjid = 'lnd_1'::regrole ORDER BY 1`);
    assert.deepEqual(
      rows.map(({ object }) => object),
      ["database other", "database postgres", "schema reports", "table reports.totals"],
    );
    await assert.rejects(run("lnd_2", "TABLE notes"), denied);
    await assert.rejects(run("lnd_1", write), denied);
  });

  test("is refused if the DSN's search_path hides lnd's SQL tables", async (t) => {
    const { admin, run, readStatus } = await startFencedPostgres(t);
    await run("lnd_1", open);
    await admin.query("CREATE SCHEMA elsewhere AUTHORIZATION lnd_2");
    await assert.rejects(run("lnd_2", open, "&options=-csearch_path%3Delsewhere"), /search_path/);
    assert.deepEqual((await readStatus()).holders, ["lnd_1"]);
  });

  test("works during an autovacuum, if the fence's owner is not a superuser", async (t) => {
    const { admin, run, addNode } = await startPostgresForFence(t);
    await admin.query("CREATE USER dba SUPERUSER");
    await run("dba", fenceSql);
    await admin.query("ALTER USER dba NOSUPERUSER; GRANT lnd_1, lnd_2, pg_signal_backend TO dba");
    for (const login of ["lnd_1", "lnd_2"]) await addNode(login);
    await admin.query("ALTER SYSTEM SET autovacuum_naptime = 1");
    await admin.query("SELECT pg_reload_conf()");
    await run(
      "lnd_1",
      `${open}; ALTER TABLE channeldb_kv SET (autovacuum_vacuum_cost_delay = 100, autovacuum_vacuum_cost_limit = 1);
       INSERT INTO channeldb_kv (value) SELECT generate_series(1, 50000); DELETE FROM channeldb_kv`,
    );
    await awaitSession(admin, "query LIKE 'autovacuum%channeldb_kv%'", t.signal);
    await run("lnd_2", open);
    await run("lnd_2", write);
  });
});
