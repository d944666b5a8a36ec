/** Tests on a real Postgres that examples/cluster/fence.sql covers lnd's SQL wallet, and reports what it does not cover. */
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import {
  denied,
  fenceSql,
  lndSql,
  readEarlierFence,
  startFencedPostgres,
  startPostgresForFence,
  walletSql,
} from "../harness/fenced-postgres.ts";
import { needs, parts } from "../harness/required-part.ts";

type Postgres = Awaited<ReturnType<typeof startPostgresForFence>>;

const { open } = lndSql;
const options = { ...needs(parts.postgres), timeout: 240_000, concurrency: 3 };
const migration = `ALTER TABLE wallets ADD name text; CREATE TABLE added ();
  DROP FUNCTION assert_immutable CASCADE; CREATE OR REPLACE VIEW outputs AS TABLE wallets`;

/** Fails over from lnd_1 to lnd_2, and checks that only lnd_2 can then use the wallet. */
async function assertWalletMoves({ run, readStatus }: Postgres) {
  await run("lnd_2", open);
  await run("lnd_2", `${walletSql.write}; ${migration}`, walletSql.parameters);
  for (const sql of ["TABLE btcwallet.wallets", "DROP SCHEMA btcwallet CASCADE"])
    await assert.rejects(run("lnd_1", sql), denied);
  await run("lnd_1", open);
  await run("lnd_1", `${walletSql.write}; TABLE added`, walletSql.parameters);
  assert.deepEqual(await readStatus(), { holders: ["lnd_1"], problems: [] });
}

test("a node that opens its key-value wallet late does not take the fence", options, async (t) => {
  const { connect, run, readStatus } = await startFencedPostgres(t);
  // lnd 0.22 sends this whenever it unlocks the wallet, which can be long after its election.
  const openWallet =
    "CREATE SCHEMA IF NOT EXISTS public; CREATE TABLE IF NOT EXISTS public.walletdb_kv ()";
  for (const login of ["lnd_1", "lnd_2"])
    for (const sql of [open, openWallet]) await run(login, sql);
  const leader = await connect("lnd_2");
  await assert.rejects(run("lnd_1", openWallet), /lnd_1 does not hold the fence/);
  await run("lnd_2", openWallet);
  await leader.query(lndSql.write);
  assert.deepEqual((await readStatus()).holders, ["lnd_2"]);
});

describe("lnd's SQL wallet", options, () => {
  test("is created without ending the leader's sessions, and passes to a successor", async (t) => {
    const postgres = await startPostgresForFence(t);
    await postgres.install(["lnd_1", "lnd_2"]);
    const leader = await postgres.connect("lnd_1");
    await leader.query(open);
    await postgres.run("lnd_1", walletSql.create, walletSql.parameters);
    await leader.query(lndSql.write);
    await leader.end();
    await assertWalletMoves(postgres);
    await assert.rejects(postgres.admin.query("SELECT lnd_fence.remove_node('lnd_1')"), /holds/);
    await postgres.admin.query("SELECT lnd_fence.remove_node('lnd_2'); DROP ROLE lnd_2");
  });

  test("cannot be created by a deposed leader, which does not get the fence back", async (t) => {
    const { run, readStatus } = await startFencedPostgres(t);
    for (const login of ["lnd_1", "lnd_2"]) await run(login, open);
    await assert.rejects(
      run("lnd_1", walletSql.create, walletSql.parameters),
      /lnd_1 does not hold the fence/,
    );
    assert.deepEqual((await readStatus()).holders, ["lnd_2"]);
  });

  test("passes on if the fence's owner is not a superuser", async (t) => {
    const postgres = await startPostgresForFence(t);
    const { admin, run, addNode } = postgres;
    await admin.query("CREATE USER dba SUPERUSER");
    await run("dba", fenceSql);
    await admin.query("ALTER USER dba NOSUPERUSER; GRANT lnd_1, lnd_2, pg_signal_backend TO dba");
    for (const login of ["lnd_1", "lnd_2"]) await addNode(login);
    await run("lnd_1", open);
    await run("lnd_1", walletSql.create, walletSql.parameters);
    await assertWalletMoves(postgres);
  });

  for (const version of [1, 2]) {
    test(`is fenced by an upgrade, if version ${version} has left it with another node`, async (t) => {
      const postgres = await startPostgresForFence(t);
      const { admin, run, install, readStatus } = postgres;
      await admin.query(
        "GRANT CREATE ON DATABASE postgres TO lnd_1; GRANT CREATE ON SCHEMA public TO lnd_1",
      );
      await run("lnd_1", open);
      await run("lnd_1", walletSql.create, walletSql.parameters);
      await install(["lnd_1", "lnd_2"], readEarlierFence(version));
      await run("lnd_2", open);
      await install([]);
      if (version === 2) assert.match((await readStatus()).problems.join(), /exactly one node/);
      await assertWalletMoves(postgres);
    });
  }

  test("is a problem while it belongs to a role that is no node", async (t) => {
    const { admin, run, readStatus } = await startFencedPostgres(t);
    for (const login of ["lnd_3", "lnd_2", "lnd_1"]) await run(login, open);
    await run("lnd_1", walletSql.create, walletSql.parameters);
    for (const object of ["SCHEMA btcwallet", "TABLE btcwallet.wallets"]) {
      await admin.query(`BEGIN; ALTER ${object} OWNER TO lab`);
      assert.match((await readStatus()).problems.join(), /exactly one node/, object);
      await admin.query("ROLLBACK");
    }
  });
});

describe("whatever a takeover would leave with a node", options, () => {
  test("is a problem in the status", async (t) => {
    const { admin, run, readStatus, addNode } = await startFencedPostgres(t);
    for (const login of ["lnd_3", "lnd_1", "lnd_2"]) await run(login, open);
    await run("lnd_2", walletSql.create, walletSql.parameters);
    await admin.query(`CREATE SCHEMA app CREATE TABLE notes (text text) CREATE SEQUENCE ids;
      GRANT USAGE ON SCHEMA app TO PUBLIC; CREATE TABLE own (); CREATE ROLE writer`);
    for (const [sql, expected] of [
      ["CREATE SCHEMA future AUTHORIZATION lnd_1", "owns the schema future"],
      [
        "CREATE SCHEMA future AUTHORIZATION writer; GRANT writer TO lnd_1",
        "owns the schema future",
      ],
      ["ALTER TABLE app.notes OWNER TO lnd_1", "owns the table app.notes"],
      ["ALTER SEQUENCE app.ids OWNER TO lnd_1", "owns the sequence app.ids"],
      ["SET ROLE lnd_1; SELECT lo_create(7); RESET ROLE", "owns the large object 7"],
      [
        'CREATE COLLATION sorted FROM "C"; ALTER COLLATION sorted OWNER TO lnd_1',
        "owns the collation public.sorted",
      ],
      ["GRANT INSERT ON app.notes TO lnd_1", "can write to app.notes"],
      ["GRANT UPDATE (text) ON app.notes TO PUBLIC", "can write to app.notes"],
      ["GRANT TRUNCATE ON own TO writer; GRANT writer TO lnd_1", "can write to public.own"],
      ["GRANT USAGE ON SEQUENCE app.ids TO lnd_1", "can write to app.ids"],
      ["GRANT USAGE ON SEQUENCE invoices_id_seq TO lnd_1", "can write to public.invoices_id_seq"],
    ] as const) {
      await admin.query(`BEGIN; ${sql}`);
      // A manifest's Job calls this on every run, and must still finish.
      await addNode("lnd_1");
      const [problem] = (await readStatus()).problems;
      assert.equal(problem, `lnd_1: it ${expected}, which is outside the fence`, sql);
      await admin.query("ROLLBACK");
    }
  });

  test("includes the right to join another node's role, which Postgres 15 gives with CREATEROLE", async (t) => {
    const { admin, run, readStatus } = await startFencedPostgres(t);
    for (const login of ["lnd_3", "lnd_1", "lnd_2"]) await run(login, open);
    await admin.query("ALTER ROLE lnd_1 CREATEROLE");
    const { problems } = await readStatus();
    const canJoin = await run("lnd_1", "GRANT lnd_2 TO lnd_1").then(Boolean, () => false);
    assert.deepEqual(
      problems,
      canJoin ? ["lnd_1: it can grant itself the rights of another node"] : [],
    );
  });

  test("includes what it owns in another database, such as a copy of lnd's", async (t) => {
    const { admin, run, readStatus } = await startFencedPostgres(t);
    for (const login of ["lnd_3", "lnd_2", "lnd_1"]) await run(login, open);
    await admin.query("CREATE DATABASE copy TEMPLATE postgres");
    assert.deepEqual((await readStatus()).problems, [
      "lnd_1: it owns objects in the database copy, which is outside the fence",
    ]);
  });

  test("does not include lnd's own database, or what can hold none of its data", async (t) => {
    const { admin, connect, run, readStatus } = await startFencedPostgres(t);
    for (const login of ["lnd_3", "lnd_2", "lnd_1"]) await run(login, open);
    await (await connect("lnd_1")).query("CREATE TEMP TABLE scratch ()");
    await admin.query(`ALTER DATABASE postgres OWNER TO lnd_2; CREATE USER backup;
      ALTER DEFAULT PRIVILEGES FOR ROLE lnd_1 GRANT SELECT ON TABLES TO backup;
      CREATE SCHEMA private CREATE TABLE jobs (); GRANT ALL ON private.jobs TO PUBLIC`);
    assert.deepEqual(await readStatus(), { holders: ["lnd_1"], problems: [] });
  });
});
