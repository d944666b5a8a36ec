/** Installs, upgrades and changes examples/cluster/fence.sql on real databases that are in use. */
import assert from "node:assert/strict";
import { dirname, join } from "node:path";
import { describe, test } from "node:test";
import type { DatabaseError } from "pg";
import { runToEnd } from "../harness/child-process.ts";
import {
  denied,
  fenceSql,
  lndSql,
  readEarlierFence,
  startFencedPostgres,
  startPostgresForFence,
} from "../harness/fenced-postgres.ts";
import { needs, parts } from "../harness/required-part.ts";

const { open, write } = lndSql;
const options = { ...needs(parts.postgres), timeout: 240_000, concurrency: 3 };
const letCreate =
  "GRANT CREATE ON DATABASE postgres TO lnd_1; GRANT CREATE ON SCHEMA public TO lnd_1";
const toStatement = (remedy = "") => /^Run: (.*)/.exec(remedy)?.[1] ?? assert.fail(remedy);

describe("the preconditions", options, () => {
  test("add_node refuses a login that cannot be fenced, with the remedy in the status", async (t) => {
    const { admin, run, readStatus, addNode } = await startFencedPostgres(t);
    for (const login of ["lnd_3", "lnd_2", "lnd_1"]) await run(login, open);
    await admin.query("CREATE TABLE notes (); GRANT SELECT ON notes TO PUBLIC; CREATE ROLE dba");
    assert.deepEqual(await readStatus(), { holders: ["lnd_1"], problems: [] });
    for (const [sql, expected] of [
      ["DROP EVENT TRIGGER lnd_fence", /event trigger is missing/],
      ["ALTER EVENT TRIGGER lnd_fence DISABLE", /event trigger is missing/],
      ["ALTER USER lnd_2 SUPERUSER", /is a superuser/],
      ["GRANT lnd_3 TO lnd_2", /rights of another node/],
      ["GRANT pg_write_all_data TO lnd_2", /can write without owning/],
      ["GRANT UPDATE (value) ON channeldb_kv TO lnd_2", /can write without owning/],
      ["GRANT pg_read_all_data TO lnd_2", /can read without owning/],
      ["GRANT SELECT ON invoices TO PUBLIC", /can read without owning/],
      ["CREATE SCHEMA AUTHORIZATION lnd_2", /search_path does not lead/],
      ["ALTER ROLE lnd_2 SET search_path = nothing", /search_path does not lead/],
      ["CREATE SCHEMA AUTHORIZATION lnd_1 CREATE TABLE invoices ()", /several schemas/],
      ["ALTER FUNCTION lnd_fence.take_over OWNER TO lnd_1", /a node owns the fence/],
      ["ALTER FUNCTION lnd_fence.take_over OWNER TO dba", /dba owns the fence, but lacks/],
    ] as const) {
      await admin.query(`BEGIN; ${sql}`);
      const { rows } = await admin.query(
        "SELECT * FROM lnd_fence.status WHERE login::text = 'lnd_2'",
      );
      assert.match(rows[0].problem ?? "", expected, sql);
      await assert.rejects(addNode("lnd_2"), { message: expected, hint: rows[0].remedy }, sql);
      await admin.query("ROLLBACK");
    }
  });

  test("the status also reports a set-up that is not finished", async (t) => {
    const { admin, run, install, addNode, readStatus } = await startPostgresForFence(t);
    const readProblems = async () => (await readStatus()).problems.join();
    await install([]);
    assert.match(await readProblems(), /^null: fewer than two nodes/);
    await addNode("lnd_1");
    await run("lnd_1", open);
    assert.match(await readProblems(), /^lnd_1: fewer than two nodes/);
    await addNode("lnd_2");
    assert.match(await readProblems(), /^lnd_2: no node has taken over/);
    await admin.query("REVOKE CREATE ON DATABASE postgres FROM lnd_2");
    assert.match(await readProblems(), /^lnd_2: it cannot take over/);
    await admin.query("ALTER TABLE channeldb_kv OWNER TO lab");
    assert.match(await readProblems(), /^lnd_1: the tables do not belong to exactly one node/);
  });

  for (const [name, sql] of Object.entries({
    "a schema of its own name": "CREATE SCHEMA AUTHORIZATION lnd_1",
    "a search_path of its own": `CREATE SCHEMA "Lnd, ""data""" AUTHORIZATION lnd_1;
      ALTER ROLE lnd_1 SET search_path = missing, "Lnd, ""data""", public`,
  })) {
    test(`if the old login has ${name}, the remedy lets a successor see its invoices`, async (t) => {
      const { admin, run, install, addNode, readStatus } = await startPostgresForFence(t);
      await admin.query(`${letCreate}; ${sql}`);
      await run("lnd_1", `${open}; ${write}`);
      await install([]);
      const refusal = await addNode("lnd_2").then(
        () => assert.fail("lnd_2 was added"),
        (error: DatabaseError) => error,
      );
      await admin.query(toStatement(refusal.hint));
      for (const login of ["lnd_2", "lnd_1"]) await addNode(login);
      for (const login of ["lnd_2", "lnd_1"]) {
        await run(login, open);
        assert.equal((await run(login, "SELECT FROM invoices, channeldb_kv")).rowCount, 1);
      }
      assert.deepEqual(await readStatus(), { holders: ["lnd_1"], problems: [] });
    });
  }
});

describe("a fence in use", options, () => {
  test("lets an ordinary login take backups and read the status, but not change it", async (t) => {
    const { admin, run, install, toDsn } = await startPostgresForFence(t);
    await admin.query(`${letCreate}; CREATE USER backup`);
    await run("lnd_1", open);
    await admin.query(`GRANT SELECT ON ALL TABLES IN SCHEMA public TO backup;
      GRANT SELECT ON ALL SEQUENCES IN SCHEMA public TO backup`);
    await admin.query("ALTER DEFAULT PRIVILEGES GRANT ALL ON TABLES TO lnd_2");
    await install(["lnd_1", "lnd_2"]);
    await run("lnd_2", open);
    const dump = await runToEnd([
      join(dirname(parts.postgres.program), "pg_dump"),
      toDsn("backup"),
    ]);
    assert.equal(dump.code, 0, dump.output);
    assert.equal((await run("backup", "TABLE lnd_fence.status")).rowCount, 2);
    for (const sql of ["DELETE FROM lnd_fence.nodes", "SELECT lnd_fence.remove_node('lnd_1')"])
      await assert.rejects(run("lnd_2", sql), denied);
  });

  test("removes a standby so that its login can be dropped, but never the holder", async (t) => {
    const { admin, run } = await startFencedPostgres(t);
    const remove = (login: string) => admin.query(`SELECT lnd_fence.remove_node('${login}')`);
    await run("lnd_1", `${open}; ${write}`);
    await assert.rejects(remove("lnd_1"), /holds the fence/);
    await assert.rejects(remove("lab"), /is not a node/);
    await run("lnd_2", open);
    await admin.query("BEGIN; ALTER SCHEMA public OWNER TO lnd_1");
    await assert.rejects(remove("lnd_1"), /owns the schema public/);
    await admin.query("ROLLBACK");
    await remove("lnd_1");
    await assert.rejects(run("lnd_1", open), denied);
    await admin.query("DROP ROLE lnd_1; DROP OWNED BY lnd_3; DROP ROLE lnd_3");
    await run("lnd_2", open);
    assert.equal((await run("lnd_2", "TABLE invoices")).rowCount, 1);
    const { rows } = await admin.query("SELECT login FROM lnd_fence.nodes");
    assert.deepEqual(rows, [{ login: "lnd_2" }]);
  });

  const databases = Object.entries({
    "a plain database": "",
    "a database that a node owns": `ALTER DATABASE postgres OWNER TO lnd_1;
      REVOKE CONNECT ON DATABASE postgres FROM PUBLIC; GRANT CONNECT ON DATABASE postgres TO lnd_2`,
    "a database with a search_path":
      "CREATE SCHEMA lnd AUTHORIZATION lnd_1; ALTER DATABASE postgres SET search_path = lnd, public",
  });
  const upgrades = [1, 2].flatMap((from) => databases.map((one) => [from, ...one] as const));
  for (const [from, name, sql] of upgrades) {
    test(`is upgraded from version ${from} under a running leader, in ${name}`, async (t) => {
      const { admin, run, connect, install, readStatus } = await startPostgresForFence(t);
      await admin.query(sql);
      await install(["lnd_1", "lnd_2", "lnd_3"], readEarlierFence(1));
      for (const login of ["lnd_1", "lnd_2"]) await run(login, open);
      if (from > 1) await install([], readEarlierFence(from));
      await admin.query(`DROP OWNED BY lnd_3; DROP ROLE lnd_3;
        CREATE VIEW alerts AS SELECT login, holds_fence, last_takeover, problem FROM lnd_fence.status`);
      const [leader, backup] = [await connect("lnd_2"), await connect("lab")];
      await leader.query(`BEGIN; ${write}`);
      await backup.query("BEGIN; LOCK lnd_fence.nodes IN ACCESS SHARE MODE");

      for (const _ of [1, 2]) await install([]);
      await leader.query(`${write}; COMMIT`);
      assert.deepEqual(await readStatus(), { holders: ["lnd_2"], problems: [] });
      assert.equal((await admin.query("TABLE alerts")).rowCount, 2);
      assert.equal((await admin.query("TABLE lnd_fence.nodes")).rowCount, 2);
      await leader.end();
      await run("lnd_1", open);
      assert.equal((await run("lnd_1", "TABLE invoices")).rowCount, 2);
      await assert.rejects(run("lnd_2", write), denied);
    });
  }

  test("outlives a restore that replaces the schema public", async (t) => {
    const { admin, run, addNode } = await startFencedPostgres(t);
    await run("lnd_1", open);
    await admin.query("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
    for (const login of ["lnd_1", "lnd_2"]) await addNode(login);
    for (const login of ["lnd_1", "lnd_2"]) await run(login, open);
    await assert.rejects(run("lnd_1", write), denied);
  });

  test("is not run again behind a reader, or over a schema that a node owns", async (t) => {
    const { admin, connect, run } = await startFencedPostgres(t);
    await (await connect("lnd_3")).query("BEGIN; TABLE lnd_fence.status");
    await assert.rejects(run("lab", fenceSql), /lock timeout/);
    await admin.query("ALTER SCHEMA lnd_fence OWNER TO lnd_1");
    await assert.rejects(run("lab", fenceSql), /belongs to lnd_1/);
  });

  test("is repaired by its file, but not replaced by an older one", async (t) => {
    const { admin, run, install } = await startFencedPostgres(t);
    await run("lnd_1", open);
    await admin.query("DROP EVENT TRIGGER lnd_fence");
    await install([]);
    await run("lnd_2", open);
    await admin.query("CREATE OR REPLACE FUNCTION lnd_fence.version() RETURNS int RETURN 4");
    await assert.rejects(admin.query(fenceSql), /version 4 is installed/);
  });
});
