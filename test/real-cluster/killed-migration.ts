import { readFileSync } from "node:fs";
import { poll } from "@leaderlab/clock";
import pg from "pg";
import { startRealPostgres } from "../harness/real-postgres.ts";
import type { Environment } from "./environment.ts";
import { createFencedDatabase, query } from "./fenced-database.ts";
import { RealLnd } from "./real-lnd.ts";
import { clock } from "./wait-for.ts";

/** The two statements with which the manual repairs an interrupted migration. */
const repairs =
  readFileSync(new URL("../../docs/guides/operations.md", import.meta.url), "utf8").match(
    /UPDATE schema_migrations .*;/g,
  ) ?? [];

const describeSchema = `SELECT string_agg(line, E'\\n' ORDER BY line) AS text FROM (
  SELECT concat_ws(' ', table_name, column_name, data_type, is_nullable) AS line
    FROM information_schema.columns WHERE table_schema = 'public'
  UNION ALL SELECT indexdef FROM pg_indexes WHERE schemaname = 'public') AS lines`;

/** Polls without a pause until lnd has reached a schema version, and returns the one that it saw. */
async function awaitMigration(dsn: string, version: number): Promise<number | undefined> {
  const client = new pg.Client(dsn);
  await client.connect();
  const read = async () => {
    const result = await client.query("TABLE schema_migrations").catch(() => undefined);
    const found = Number(result?.rows[0]?.version);
    return found >= version && found;
  };
  return poll(clock, read, { timeoutMs: 60_000, intervalMs: 0 }).finally(() => client.end());
}

/**
 * Interrupts lnd's native SQL migrations of a new database, twice by a kill for each planned stop.
 * If lnd then can't start, it follows the manual, and compares the schema with an undisturbed one.
 */
export async function playKilledMigration({ folder, etcd, defer }: Environment, count: number) {
  const { dsn } = defer(await startRealPostgres(folder));
  const createNode = async (name: string) => {
    const { admin, nodes } = await createFencedDatabase(dsn, name);
    const flags = ["--bitcoin.node=nochainbackend", "--db.use-native-sql"];
    flags.push(`--db.postgres.dsn=${nodes[0]}`);
    const node = defer(new RealLnd({ name, folder, etcd, member: etcd.members[0], flags }));
    /** Starts lnd, and returns its log if it does not open the database. */
    const open = async () => {
      const guarded = await node.launch();
      const isOpen = await guarded.line(/Database\(s\) now open/).catch(() => false);
      await guarded.kill("SIGTERM");
      return isOpen ? undefined : guarded.output;
    };
    return { node, admin, open, readSchema: async () => (await query(admin, describeSchema))[0] };
  };

  const reference = await createNode("undisturbed");
  await reference.open();
  const expected = await reference.readSchema();
  const [latest] = await query(reference.admin, "TABLE schema_migrations");
  const rounds = [];
  for (let index = 0; index < count; index++) {
    const { node, admin, open, readSchema } = await createNode(`round_${index}`);
    const guarded = await node.launch();
    const { lnd } = await guarded
      .line(/Opening the main database/)
      .then(() => guarded.findChildren());
    const version = await awaitMigration(
      admin,
      1 + (Math.floor(index / 3) % Number(latest?.["version"])),
    );
    const isPlanned = index % 3 === 2;
    if (isPlanned) await guarded.kill("SIGTERM");
    else process.kill(lnd, "SIGKILL");
    await guarded.ended;
    const errors = [];
    let error = await open();
    for (const repair of repairs) {
      if (error === undefined) break;
      errors.push(
        /Dirty database version \d+|\w+ "[^:]* already exists/.exec(error)?.[0] ??
          error.slice(-500),
      );
      await query(admin, repair);
      error = await open();
    }
    const hasSchema = (await readSchema())?.["text"] === expected?.["text"];
    const round = { version, isPlanned, errors, starts: error === undefined, hasSchema };
    console.error(`round ${rounds.push(round)}: ${JSON.stringify(round)}`);
  }
  return { rounds };
}
