import { once } from "node:events";
import { connect } from "node:net";
import { type Clock, withTimeout } from "@leaderlab/clock";
import { ForeignDataError } from "../errors/foreign-data-error.ts";
import { connectPostgres, type RealConnection } from "./postgres-client.ts";
import { isSocketFolder, type PostgresDsn, parsePostgresDsn } from "./postgres-dsn.ts";
import { createPostgresEnvironment } from "./postgres-environment.ts";
import { logIn } from "./postgres-login.ts";

const queryTimeoutMs = 5000;

/**
 * Returns the distinct names of the databases that some DSNs lead to. Hosts are not compared,
 * because one server can have many addresses. If the DSNs disagree, their servers are asked, because
 * a pooler can give one database several names. Rejects only if a DSN is malformed.
 */
export async function listPostgresDatabases(
  dsns: readonly string[],
  clock: Clock,
): Promise<readonly string[]> {
  const parsed = dsns.map((dsn) => parsePostgresDsn(dsn, createPostgresEnvironment()));
  const written = parsed.map(([login]) => login?.database ?? "");
  if (new Set(written).size <= 1) return written.slice(0, 1);
  const queryName = (logins: readonly PostgresDsn[]) =>
    ask(logins, clock, queryDatabaseName).catch(() => undefined);
  const answers = await Promise.all(parsed.map(queryName));
  return [...new Set(written.map((name, index) => answers[index] ?? name))];
}

async function queryDatabaseName({ query }: RealConnection): Promise<string | undefined> {
  return (await query<{ name: string }>("SELECT current_database() AS name"))[0]?.name;
}

/** A row of `lnd_fence.status`. */
type FenceRow = Record<"login" | "problem" | "remedy", string | null> & { holds_fence: boolean };

/** Reads the version and the status of `examples/cluster/fence.sql`. Resolves to undefined if it is not installed. */
export async function readFenceStatus(dsn: string, clock: Clock) {
  return ask(parsePostgresDsn(dsn, createPostgresEnvironment()), clock, async ({ query }) => {
    const functions = await query<{ name: string }>(
      "SELECT proname AS name FROM pg_proc WHERE pronamespace = to_regnamespace('lnd_fence')",
    );
    if (functions.length === 0) return undefined;
    // Version 1 has no such function, and only its owner may read its status.
    if (!functions.some(({ name }) => name === "version")) return { version: 1, logins: [] };
    const rows = await query<FenceRow & { version: number }>(
      "SELECT lnd_fence.version(), * FROM lnd_fence.status",
    );
    const logins = rows.map(({ login, holds_fence, problem, remedy }) => ({
      login: login ?? undefined,
      holdsFence: holds_fence,
      problem: problem ?? undefined,
      remedy: remedy ?? undefined,
    }));
    return { version: Math.min(...rows.map(({ version }) => version)), logins };
  });
}

/**
 * Rejects with a `ForeignDataError` if a real lnd has used the database. It resolves if the server
 * does not answer, because a node repeats this check when it opens the database.
 */
export async function refuseRealDatabase(dsn: string, clock: Clock): Promise<void> {
  try {
    const logins = parsePostgresDsn(dsn, createPostgresEnvironment());
    await ask(logins, clock, (connection) => connection.refuseRealTables());
  } catch (error) {
    if (error instanceof ForeignDataError) throw error;
  }
}

/** Whether any server of a DSN accepts a connection. It does not log in, so it needs no password. */
export async function isPostgresListening(
  dsn: string,
  clock: Clock,
  stopSignal: AbortSignal,
): Promise<boolean> {
  for (const { host, port } of parsePostgresDsn(dsn, createPostgresEnvironment())) {
    if (stopSignal.aborted) break;
    const socket = isSocketFolder(host) ? connect(`${host}/.s.PGSQL.${port}`) : connect(port, host);
    const isConnected = await withTimeout(
      clock,
      queryTimeoutMs,
      (signal) => once(socket, "connect", { signal }),
      { signal: stopSignal },
    ).then(Boolean, () => false);
    socket.destroy();
    if (isConnected) return true;
  }
  return false;
}

/** Runs one query on a connection of its own. */
function ask<T>(
  logins: readonly PostgresDsn[],
  clock: Clock,
  query: (connection: RealConnection) => Promise<T>,
): Promise<T> {
  return withTimeout(clock, queryTimeoutMs, async (signal) => {
    const connection = await logIn({ logins, connect: connectPostgres, clock }, signal);
    signal.addEventListener("abort", connection.close);
    return query(connection).finally(connection.close);
  });
}
