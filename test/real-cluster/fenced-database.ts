import pg from "pg";
import { fenceSql } from "../harness/fenced-postgres.ts";

/** Runs SQL on a connection of its own, and returns the rows of the last statement. */
export async function query(dsn: string, ...statements: readonly string[]) {
  const client = new pg.Client(dsn);
  await client.connect();
  try {
    let rows: Record<string, unknown>[] = [];
    for (const sql of statements) ({ rows } = await client.query(sql));
    return rows;
  } finally {
    await client.end();
  }
}

/** Creates a database with the fence and two logins. Returns the DSN of the superuser and each node. */
export async function createFencedDatabase(serverDsn: string, name: string, sql = fenceSql) {
  const logins = [`${name}_1`, `${name}_2`];
  await query(serverDsn, `CREATE DATABASE ${name}`, ...logins.map((one) => `CREATE USER ${one}`));
  const admin = serverDsn.replace("/postgres?", `/${name}?`);
  await query(admin, sql, ...logins.map((one) => `SELECT lnd_fence.add_node('${one}')`));
  return { admin, nodes: logins.map((one) => admin.replace("lab@", `${one}@`)) };
}
