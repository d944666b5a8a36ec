/** Runs examples/cluster/fence.sql on a real Postgres. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { type TestContext, test } from "node:test";
import pg from "pg";
import { attemptLateWrite } from "../harness/late-write.ts";
import { startRealPostgres } from "../harness/real-postgres.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const options = { ...needs(parts.postgres), timeout: 120_000 };
const fenceSql = readFileSync(new URL("../../examples/cluster/fence.sql", import.meta.url), "utf8");
/** What lnd sends when it opens its database, with a single table. */
const open = "CREATE SCHEMA IF NOT EXISTS public; CREATE TABLE IF NOT EXISTS kv (value int)";
const write = "INSERT INTO kv VALUES (1)";
const denied = { code: "42501" };

/** Starts a Postgres with the fence, for the logins lnd_1 to lnd_3. */
async function startFencedPostgres(t: TestContext) {
  const folder = temporaryFolder();
  const postgres = await startRealPostgres(folder.path);
  t.after(async () => {
    await postgres[Symbol.asyncDispose]();
    folder[Symbol.dispose]();
  });
  const toDsn = (login: string) => postgres.dsn.replace("lab@", `${login}@`);
  /** Opens a session, which lasts until the server or a takeover ends it. */
  const connect = async (login: string) => {
    const client = new pg.Client(toDsn(login)).on("error", () => {});
    await client.connect();
    return client;
  };
  const admin = await connect("lab");
  await admin.query(fenceSql);
  for (const login of ["lnd_1", "lnd_2", "lnd_3"])
    await admin.query(`CREATE USER ${login}; SELECT lnd_fence.add_node('${login}')`);
  return {
    toDsn,
    connect,
    admin,
    run: async (login: string, sql: string) => (await connect(login)).query(sql),
    async readStatus() {
      const { rows } = await admin.query("TABLE lnd_fence.status");
      return {
        holders: rows.flatMap(({ login, holds_fence }) => (holds_fence ? login : [])),
        problems: rows.flatMap(({ login, problem }) => (problem ? `${login}: ${problem}` : [])),
      };
    },
  };
}

test("simulated nodes keep their channel behind the fence", options, async (t) => {
  const { toDsn, readStatus } = await startFencedPostgres(t);
  const postgres = ["lnd_1", "lnd_2"].map(toDsn);
  assert.deepEqual(await attemptLateWrite({ postgres }), ["lnd-1 exited with 0", 1]);
  assert.deepEqual((await readStatus()).holders, ["lnd_2"]);
});

test("they lose it once the fence has been removed as its file says", options, async (t) => {
  const { toDsn, admin } = await startFencedPostgres(t);
  await admin.query(/^-- +(DROP SCHEMA .*)/m.exec(fenceSql)?.[1] ?? assert.fail());
  assert.deepEqual(await attemptLateWrite({ postgres: toDsn("lnd_1") }), ["closed", 0]);
});

test("a takeover ends open transactions, and only the sessions in its way", options, async (t) => {
  const { admin, connect, run } = await startFencedPostgres(t);
  await run("lnd_1", open);
  const [old, backup, monitor] = [
    await connect("lnd_1"),
    await connect("lab"),
    await connect("lab"),
  ];
  await old.query(`BEGIN; ${write}`);
  await backup.query("BEGIN; TABLE kv");
  await monitor.query("BEGIN; TABLE pg_stat_activity");
  await run("lnd_2", open);
  await assert.rejects(old.query("COMMIT"));
  await assert.rejects(backup.query("COMMIT"));
  await monitor.query("COMMIT");
  for (const login of ["lnd_1", "lnd_3"]) await assert.rejects(run(login, write), denied);
  assert.equal((await run("lnd_2", "TABLE kv")).rowCount, 0);

  await monitor.query("BEGIN; TABLE kv");
  await run("lnd_2", open);
  await monitor.query("COMMIT");
  await admin.query("CREATE SCHEMA reports");
  await run("lnd_2", write);
});

test("a takeover that cannot get its locks fails, and changes nothing", options, async (t) => {
  const { admin, run, readStatus } = await startFencedPostgres(t);
  await run("lnd_1", open);
  await admin.query("BEGIN; LOCK lnd_fence.nodes IN SHARE MODE");
  await assert.rejects(run("lnd_2", open), /lnd_2 could not lock lnd's tables in 20 attempts/);
  assert.deepEqual((await readStatus()).holders, ["lnd_1"]);
});

test("the status names whatever defeats the fence", options, async (t) => {
  const { admin, run, readStatus } = await startFencedPostgres(t);
  for (const login of ["lnd_3", "lnd_2"]) await run(login, open);
  assert.deepEqual((await readStatus()).problems, [
    "lnd_1: no node has taken over with this login yet",
  ]);
  await run("lnd_1", open);
  assert.deepEqual(await readStatus(), { holders: ["lnd_1"], problems: [] });
  for (const [sql, problem] of [
    ["DROP EVENT TRIGGER lnd_fence", /^lnd_1: the event trigger is missing/],
    ["ALTER EVENT TRIGGER lnd_fence DISABLE", /^lnd_1: the event trigger is missing/],
    ["GRANT lnd_2 TO lnd_1", /^lnd_1: it has the rights of another node$/],
    ["ALTER USER lnd_2 SUPERUSER", /^lnd_2: it has the rights of another node$/],
    ["GRANT pg_write_all_data TO lnd_1", /^lnd_1: it can write without owning/],
    ["GRANT UPDATE (value) ON kv TO lnd_2", /^lnd_2: it can write without owning/],
    ["REVOKE CREATE ON DATABASE postgres FROM lnd_3", /^lnd_3: it cannot take over/],
    ["ALTER TABLE kv OWNER TO lab", /^lnd_1: the tables do not belong to exactly one node/],
  ] as const) {
    await admin.query(`BEGIN; ${sql}`);
    assert.match((await readStatus()).problems.join("\n"), problem);
    await admin.query("ROLLBACK");
  }
  await assert.rejects(admin.query("SELECT lnd_fence.add_node('lab')"), /is a superuser/);
  await admin.query("CREATE DATABASE other OWNER lnd_3");
  await assert.rejects(admin.query("SELECT lnd_fence.add_node('lnd_3')"), /owns another database/);
});
