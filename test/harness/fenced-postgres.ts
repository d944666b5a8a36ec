import { readFileSync } from "node:fs";
import type { TestContext } from "node:test";
import pg from "pg";
import { startRealPostgres } from "./real-postgres.ts";
import { temporaryFolder } from "./temporary-folder.ts";

/** The fence as it ships. */
export const fenceSql = readFileSync(
  new URL("../../examples/cluster/fence.sql", import.meta.url),
  "utf8",
);

/** Reads a version of the fence that an earlier release shipped. */
export const readEarlierFence = (version: number) =>
  readFileSync(new URL(`../data/fence-${version}.sql`, import.meta.url), "utf8");

/** Statements like lnd's. It names a schema only to create its key-value tables. */
export const lndSql = {
  open: `CREATE SCHEMA IF NOT EXISTS public;
    CREATE TABLE IF NOT EXISTS public.channeldb_kv (id bigserial, value int);
    CREATE INDEX IF NOT EXISTS channeldb_kv_p ON public.channeldb_kv (value);
    CREATE TABLE IF NOT EXISTS invoices (id bigserial)`,
  write: "INSERT INTO channeldb_kv (value) VALUES (1); INSERT INTO invoices DEFAULT VALUES",
};

/** Statements like those of lnd's SQL wallet, and the parameters of the sessions that send them. */
export const walletSql = {
  parameters: "&options=-csearch_path%3Dbtcwallet%2C%5C%20pg_temp",
  create: `CREATE SCHEMA btcwallet;
    CREATE TABLE btcwallet.wallets (id bigserial);
    CREATE SEQUENCE confirmed_order;
    CREATE VIEW outputs AS TABLE wallets;
    CREATE FUNCTION assert_immutable() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
    CREATE TRIGGER immutable BEFORE INSERT ON wallets FOR EACH ROW EXECUTE FUNCTION assert_immutable()`,
  write: "INSERT INTO wallets DEFAULT VALUES; SELECT nextval('confirmed_order'); TABLE outputs",
};

/** Matches Postgres's "permission denied". */
export const denied = { code: "42501" };

/** Starts a Postgres with the logins lnd_1 to lnd_3. Its superuser is `lab`. */
export async function startPostgresForFence(t: TestContext) {
  const folder = temporaryFolder();
  const postgres = await startRealPostgres(folder.path);
  t.after(async () => {
    await postgres[Symbol.asyncDispose]();
    folder[Symbol.dispose]();
  });
  const toDsn = (login: string) => postgres.dsn.replace("lab@", `${login}@`);
  /** Opens a session, which lasts until the server or a takeover ends it. */
  const connect = async (login: string, parameters = "") => {
    const client = new pg.Client(toDsn(login) + parameters).on("error", () => {});
    await client.connect();
    return client;
  };
  const admin = await connect("lab");
  await admin.query("CREATE USER lnd_1; CREATE USER lnd_2; CREATE USER lnd_3");
  const addNode = (login: string) => admin.query(`SELECT lnd_fence.add_node('${login}')`);
  return {
    toDsn,
    connect,
    admin,
    addNode,
    async install(logins: readonly string[], sql = fenceSql) {
      await admin.query(sql);
      for (const login of logins) await addNode(login);
    },
    /** Runs statements in a session of their own. */
    async run(login: string, sql: string, parameters = "") {
      const client = await connect(login, parameters);
      return client.query(sql).finally(() => client.end());
    },
    async readStatus() {
      const { rows } = await admin.query("TABLE lnd_fence.status");
      return {
        holders: rows.flatMap(({ login, holds_fence }) => (holds_fence ? login : [])),
        problems: rows.flatMap(({ login, problem }) => (problem ? `${login}: ${problem}` : [])),
      };
    },
  };
}

/** Starts a Postgres whose fence has the nodes lnd_1 to lnd_3. */
export async function startFencedPostgres(t: TestContext) {
  const postgres = await startPostgresForFence(t);
  await postgres.install(["lnd_1", "lnd_2", "lnd_3"]);
  return postgres;
}
