import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createSystemRandom } from "@leaderlab/clock";
import { startRealPostgres } from "../harness/real-postgres.ts";
import type { Environment } from "./channel-cluster.ts";
import { createFencedDatabase, query } from "./fenced-database.ts";
import { RealLnd } from "./real-lnd.ts";
import { clock } from "./wait-for.ts";

/** The two statements with which the manual repairs an interrupted migration. */
const repairs =
  readFileSync(new URL("../../docs/reference/watchdog.md", import.meta.url), "utf8").match(
    /UPDATE schema_migrations .*;/g,
  ) ?? [];

const describeSchema = `SELECT string_agg(line, E'\\n' ORDER BY line) AS text FROM (
  SELECT concat_ws(' ', table_name, column_name, data_type, is_nullable) AS line
    FROM information_schema.columns WHERE table_schema = 'public'
  UNION ALL SELECT indexdef FROM pg_indexes WHERE schemaname = 'public') AS lines`;

/**
 * Interrupts lnd's native SQL migrations of a new database, twice by a kill for each planned stop.
 * If lnd then can't start, it follows the manual, and compares the schema with an undisturbed one.
 */
export async function playKilledMigration({ folder, etcd, defer }: Environment, count: number) {
  writeFileSync(join(folder, "wallet-password"), "password");
  const { dsn } = defer(await startRealPostgres(folder));
  const createNode = async (name: string) => {
    const { admin, nodes } = await createFencedDatabase(dsn, name);
    const flags = ["--bitcoin.node=nochainbackend", "--db.use-native-sql"];
    flags.push(`--db.postgres.dsn=${nodes[0]}`, `--cluster.etcd-election-prefix=/leader//${name}`);
    const node = defer(new RealLnd({ name, folder, etcd, member: etcd.members[0], flags }));
    /** Starts lnd, and returns its error if it does not open the database. */
    const open = async () => {
      const process = await node.launch();
      const isOpen = await process.line(/Database\(s\) now open/).catch(() => false);
      await process.kill("SIGTERM");
      return isOpen ? undefined : (/unable to .*/i.exec(process.output)?.[0] ?? process.output);
    };
    return { node, admin, open, readSchema: async () => (await query(admin, describeSchema))[0] };
  };

  const reference = await createNode("undisturbed");
  await reference.open();
  const expected = await reference.readSchema();
  const steps = reference.node.process.output.match(/Migrating SQL schema to version \d+/g) ?? [];
  const rounds = [];
  for (let index = 0; index < count; index++) {
    const { node, admin, open, readSchema } = await createNode(`round_${index}`);
    const process = await node.launch();
    const step = steps[Math.floor(index / 3) % steps.length];
    await process.line(new RegExp(`${step}$`));
    await clock.sleep(30 * createSystemRandom().nextFloat());
    const isPlanned = index % 3 === 2;
    if (isPlanned) await process.kill("SIGTERM");
    else globalThis.process.kill(process.findChildren().lnd, "SIGKILL");
    await process.ended;
    const errors = [];
    let error = await open();
    for (const repair of repairs) {
      if (error === undefined) break;
      errors.push(/Dirty database version \d+|[^ ]+ already exists/.exec(error)?.[0] ?? error);
      await query(admin, repair);
      error = await open();
    }
    const hasSchema = (await readSchema())?.["text"] === expected?.["text"];
    const round = { step, isPlanned, errors, starts: error === undefined, hasSchema };
    console.error(`round ${rounds.push(round)}: ${JSON.stringify(round)}`);
  }
  return { rounds };
}
