import { createRequire } from "node:module";
import type { Duplex } from "node:stream";
import type pg from "pg";
import { ForeignDataError } from "../errors/foreign-data-error.ts";
import type { KeyValue } from "./key-value-store.ts";
import type { PostgresConnection, PostgresStatement } from "./postgres-connection.ts";
import type { PostgresDsn } from "./postgres-dsn.ts";
import { wrongSessionCode } from "./postgres-failure.ts";
import { getTlsOptions } from "./postgres-tls.ts";

/** The advisory lock that guards table creation. The value is arbitrary. */
const tablesLock = 0x6c6e_646b;

export interface RealConnection extends PostgresConnection {
  /** Runs a query that is not one of lnd's statements, and returns its rows. */
  query<Row extends object>(sql: string): Promise<Row[]>;
  /** Rejects with a `ForeignDataError` if a real lnd has used this database. */
  refuseRealTables(): Promise<void>;
}

/** Connects to a real Postgres. Throws a `DatabaseError` if a TLS file cannot be read. */
export async function connectPostgres(
  dsn: PostgresDsn,
  signal: AbortSignal,
): Promise<RealConnection> {
  // Loaded lazily, because most nodes use another backend.
  const { Client } = createRequire(import.meta.url)("pg") as typeof pg;
  const { host, port, user, database, parameters } = dsn;
  const ssl = getTlsOptions(dsn);
  const config = {
    host,
    port,
    user,
    database,
    ssl,
    // With a function, the driver does not look for a password of its own.
    password: () => dsn.password,
    sslnegotiation: ssl && dsn.isDirectTls ? "direct" : "postgres",
    enableChannelBinding: ssl !== false && dsn.usesChannelBinding,
  } as const;
  const client = new Client(config);
  // The driver has options for only a few of the server's parameters.
  Object.assign(client, { getStartupConf: () => ({ ...parameters, user, database }) });
  const { connection } = client;
  let lostBy: Error | undefined;
  client.on("error", (error) => {
    lostBy ??= error;
  });
  catchParserErrors(connection.stream);
  connection.once("sslconnect", () => catchParserErrors(connection.stream));
  // The driver's own `end` waits for the server to hang up, which a frozen server never does.
  const close = () => void connection.stream.destroy();
  signal.addEventListener("abort", close);
  try {
    await client.connect();
    await checkSession(client, dsn.sessionKind);
  } catch (error) {
    close();
    throw error;
  } finally {
    signal.removeEventListener("abort", close);
  }
  return {
    async run(statement) {
      if (lostBy !== undefined) throw lostBy;
      if (statement.kind === "create") await refuseRealTables(client, dsn);
      const { rows = [] } = await client.query<KeyValue>(toSql(statement));
      return rows;
    },
    query: async (sql) => (await client.query(sql)).rows,
    refuseRealTables: () => refuseRealTables(client, dsn),
    close,
  };
}

/**
 * Looks for lnd's key-value tables, which it also has with native SQL. Unlike a simulated node's, they
 * have the column `parent_id`. The catalog shows them even to a login that the fence keeps out.
 */
async function refuseRealTables(client: pg.Client, { database }: PostgresDsn): Promise<void> {
  const { rows } = await client.query<{ name: string }>(
    `SELECT relname AS name FROM pg_catalog.pg_class
      JOIN pg_catalog.pg_attribute ON attrelid = pg_class.oid AND attname = 'parent_id'
      WHERE relkind = 'r' AND relname ~ 'db_kv$' ORDER BY relname LIMIT 1`,
  );
  if (rows[0] === undefined) return;
  throw new ForeignDataError(
    `a simulated node does not open the Postgres database "${database}", because a real lnd ` +
      `created its table ${rows[0].name}. Create an empty database, and name that in the DSN.`,
  );
}

/** Rejects unless the server is of the kind that `target_session_attrs` asks for. */
async function checkSession(client: pg.Client, kind: PostgresDsn["sessionKind"]): Promise<void> {
  if (kind === "any") return;
  const [readOnly, standby] = [
    "current_setting('transaction_read_only')::bool",
    "pg_is_in_recovery()",
  ];
  const checks = {
    "read-write": [`NOT ${readOnly}`, "read only connection"],
    "read-only": [readOnly, "connection is not read only"],
    primary: [`NOT ${standby}`, "server is in standby mode"],
    standby: [standby, "server is not in hot standby mode"],
  } as const;
  const [condition, message] = checks[kind === "prefer-standby" ? "standby" : kind];
  const { rows } = await client.query<{ fits: boolean }>(`SELECT ${condition} AS fits`);
  if (!rows[0]?.fits) throw Object.assign(new Error(message), { code: wrongSessionCode });
}

function toSql(statement: PostgresStatement): pg.QueryConfig {
  switch (statement.kind) {
    case "begin":
      return { text: "BEGIN ISOLATION LEVEL SERIALIZABLE" };
    case "commit":
      return { text: "COMMIT" };
    case "rollback":
      return { text: "ROLLBACK" };
    case "create":
      // lnd begins with CREATE SCHEMA, which is what triggers a fence. Without the advisory lock, two
      // nodes that start together would both create the table. The table lock is the one that lnd's
      // CREATE INDEX IF NOT EXISTS takes.
      return {
        text: `CREATE SCHEMA IF NOT EXISTS public;
          SELECT pg_advisory_xact_lock(${tablesLock});
          CREATE TABLE IF NOT EXISTS ${statement.table} (key bytea PRIMARY KEY, value bytea NOT NULL);
          LOCK TABLE ${statement.table} IN SHARE MODE`,
      };
    case "select":
      return {
        text: `SELECT key, value FROM ${statement.table} WHERE key = ANY($1)`,
        values: [statement.keys],
      };
    case "delete":
      return {
        text: `DELETE FROM ${statement.table} WHERE key = ANY($1)`,
        values: [statement.keys],
      };
    case "scan":
      return {
        text: `SELECT key, value FROM ${statement.table} WHERE key >= $1 AND key < $2
          ORDER BY key ${statement.isReversed ? "DESC" : "ASC"} LIMIT $3`,
        values: [statement.start, statement.end, statement.limit],
      };
    case "upsert":
      return {
        text: `INSERT INTO ${statement.table} (key, value) SELECT * FROM unnest($1::bytea[], $2::bytea[])
          ON CONFLICT (key) DO UPDATE SET value = excluded.value`,
        values: [statement.rows.map(({ key }) => key), statement.rows.map(({ value }) => value)],
      };
  }
}

/**
 * Turns an exception in a `data` listener into a socket error. The driver's parser throws from that
 * listener when it gets an unsupported message, such as a request for GSSAPI authentication.
 */
function catchParserErrors(socket: Duplex): void {
  const emit = socket.emit.bind(socket);
  socket.emit = (event: string | symbol, ...args: unknown[]) => {
    try {
      return emit(event, ...args);
    } catch (error) {
      if (event !== "data") throw error;
      socket.destroy(error as Error);
      return true;
    }
  };
}
