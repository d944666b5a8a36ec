import assert from "node:assert/strict";
import { dirname, join } from "node:path";
import type { Environment } from "../environment.ts";
import { query } from "../fenced-database.ts";
import { watchdogScript } from "../guarded-process.ts";
import { programs } from "../programs.ts";
import type { RealLnd } from "../real-lnd.ts";
import { readBlock, readRestore, runBlock, startBlock, toPostgresShell } from "./guide.ts";
import type { Host } from "./host.ts";
import { HostCluster } from "./host-cluster.ts";
import { startPrivateEtcd } from "./private-etcd.ts";

/** Gives one payment a legacy duplicate without data. lnd serves it, but can't migrate it. */
export const breakPayment = `
  WITH payment AS (
    SELECT child.id FROM channeldb_kv AS child JOIN channeldb_kv AS root ON root.id = child.parent_id
    WHERE root.key = 'payments-root-bucket' AND child.value IS NULL LIMIT 1
  ), duplicates AS (
    INSERT INTO channeldb_kv (key, parent_id) SELECT 'payment-duplicate-bucket', id FROM payment RETURNING id
  )
  INSERT INTO channeldb_kv (key, parent_id) SELECT int8send(999999), id FROM duplicates`;
const repairPayment = "DELETE FROM channeldb_kv WHERE key = 'payment-duplicate-bucket'";

/** Returns a function that runs the guide's command on `host`, whose etcd then has a private CA. */
async function prepareMigration(environment: Environment, host: Host) {
  const etcd = await startPrivateEtcd(environment);
  const conf = join(dirname(watchdogScript), "lnd.conf");
  const flags = [...(await host.listFlags()), ...host.flags, ...etcd.lndFlags];
  const command = readBlock("native-sql", "--db.use-native-sql", {
    "/etc/lnd/etcd-ca.pem": etcd.caFile,
    "lnd --configfile=/etc/lnd/lnd.conf": `${programs.lnd} --configfile=${conf} '${flags.join("' '")}'`,
  });
  /** Resolves to the cause of the failure, or to undefined once the migration has succeeded. */
  return async () => {
    const lnd = environment.defer(startBlock(command, { isGroup: true }));
    await lnd.line(/Waiting for wallet encryption password|faild to run migrations/);
    const cause = /faild to run migrations for the native SQL store: (.*)/.exec(lnd.output)?.[1];
    await (cause ? lnd.ended : lnd.kill("SIGINT"));
    return cause;
  };
}

/** Starts a node that must exit, and returns the part of its log that matches `reason`. */
export async function readRefusal(host: RealLnd, reason: RegExp): Promise<string> {
  const process = await host.launch();
  await process.ended;
  assert.doesNotMatch(process.output, /LightningWallet opened/);
  return reason.exec(process.output)?.[0] ?? assert.fail(process.output);
}

/** Returns the number of the node's payments, and its answer to TrackPaymentV2 for `hash`. */
async function describePayments(host: Host, hash: string) {
  const path = `/v2/router/track/${Buffer.from(hash, "hex").toString("base64url")}=`;
  const { result, error } = await host.call(path);
  return { count: (await host.listPayments()).length, tracked: result?.status ?? error.message };
}

/**
 * Makes the migration to native SQL fail in its payments, tries both modes, and restores the dump.
 * After a second failure, the migration is either repeated without the cause, or skipped.
 */
export async function playFailedMigration(
  ending: "repeated" | "skipped",
  environment: Environment,
) {
  assert.equal(environment.setup.tables, "key-value", "Pass --tables key-value.");
  const { cluster, first, second } = await HostCluster.start(environment);
  const { admin } = cluster.database;
  const shell = toPostgresShell(admin, environment.folder);
  const payments = await first.listPayments();
  const hash = payments.find(({ status }) => status === "SUCCEEDED").payment_hash;
  const migrate = await prepareMigration(environment, first);
  const stopAndMigrate = async () => {
    const leader = await cluster.awaitLeader();
    for (const host of [leader === first ? second : first, leader]) await host.stop();
    await runBlock(readBlock("native-sql", "pg_dump"), shell);
    return (await migrate()) ?? assert.fail("The migration has succeeded.");
  };

  await query(admin, breakPayment);
  const seen: Record<string, unknown> = { before: await describePayments(first, hash) };
  seen["cause"] = await stopAndMigrate();
  seen["without the setting"] = await readRefusal(second, /invoices bucket tombstoned/);
  second.flags.push("--db.use-native-sql");
  seen["with the setting"] = await readRefusal(second, /faild to run migrations/);
  second.flags.pop();

  await runBlock(readRestore(), shell);
  for (const host of [first, second]) await host.start();
  await first.awaitActive();
  assert.match(first.process.output, /LightningWallet opened/);
  seen["after the restore"] = await describePayments(first, hash);
  await cluster.payBothWays();
  assert.equal(await cluster.restartAll(), second);

  // The dump is old now, so the same commands must restore nothing.
  for (const host of [first, second]) await host.stop();
  const refused = startBlock(readRestore(), shell);
  assert.equal((await refused.ended).code, 1, refused.output);
  seen["restoring the dump again"] = refused.output.trim();
  await runBlock(readBlock("operations", "dropdb"), shell);
  seen["the fence's problems"] = await cluster.readProblems();
  for (const host of [first, second]) await host.start();

  await stopAndMigrate();
  if (ending === "repeated") {
    await query(admin, repairPayment);
    assert.equal(await migrate(), undefined);
    await query(admin, readBlock("native-sql", "invoice_sequences"));
  }
  for (const host of [first, second]) host.flags.push("--db.use-native-sql");
  if (ending === "skipped") first.flags.push("--db.skip-native-sql-migration");
  for (const host of [first, second]) await host.start();
  await first.awaitActive();
  seen[ending] = await describePayments(first, hash);
  await first.stop();
  await second.awaitActive();
  seen["on its successor, which has only db.use-native-sql"] = await describePayments(second, hash);
  await cluster.payBothWays();
  return seen;
}
