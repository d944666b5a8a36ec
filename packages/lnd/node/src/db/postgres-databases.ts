import { type Clock, withTimeout } from "@leaderlab/clock";
import { connectPostgres } from "./postgres-client.ts";
import type { ConnectPostgres } from "./postgres-connection.ts";
import { type PostgresDsn, parsePostgresDsn } from "./postgres-dsn.ts";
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
  const answers = await Promise.all(parsed.map((logins) => queryName(logins, clock)));
  return [...new Set(written.map((name, index) => answers[index] ?? name))];
}

/** Returns undefined if no server answers. */
async function queryName(logins: readonly PostgresDsn[], clock: Clock) {
  let name: string | undefined;
  const connect: ConnectPostgres = async (dsn, signal) => {
    const connection = await connectPostgres(dsn, signal);
    signal.addEventListener("abort", connection.close);
    name = await connection.queryDatabaseName().finally(connection.close);
    return connection;
  };
  const query = (signal: AbortSignal) => logIn({ logins, connect, clock }, signal);
  await withTimeout(clock, queryTimeoutMs, query).catch(() => {});
  return name;
}
