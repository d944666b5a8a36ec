import assert from "node:assert/strict";
import { ChannelCluster } from "../channel-cluster.ts";
import type { Environment } from "../environment.ts";
import { query } from "../fenced-database.ts";
import { watchdogScript } from "../guarded-process.ts";
import { maxStartMs } from "../lnd-client.ts";
import { readMigration } from "../operations/guide.ts";
import type { RealLnd } from "../real-lnd.ts";
import { clock, startStopwatch } from "../wait-for.ts";

/** The log lines that mark the start and the end of each copy phase: invoices, then payments. */
const copyingPhases = [
  { start: /Starting migration of invoices/, end: /All invoices migrated/ },
  { start: /Starting payment migration/, end: /Payment Migration Summary/ },
];

/** Returns the size of a node's history, and the indexes of its newest invoice and payment. */
async function describeHistory(node: RealLnd) {
  const invoices = await node.listInvoices();
  const { add_index, settle_index } = invoices.at(-1);
  const path = "/v1/payments?count_total_payments=true&reversed=true&max_payments=1";
  const { total_num_payments, last_index_offset } = await node.call(path, undefined, maxStartMs);
  const counts = { invoices: invoices.length, payments: Number(total_num_payments) };
  return { ...counts, add_index, settle_index, payment_index: last_index_offset };
}

/** Cancels a new invoice, which the common settings then delete. That leaves a gap in `add_index`. */
async function deleteOneInvoice(node: RealLnd): Promise<void> {
  const payment_hash = await node.read("/v1/invoices", "r_hash", { value: 1 });
  await node.call("/v2/invoices/cancel", { payment_hash });
}

/**
 * Moves a running cluster from the key-value tables to native SQL, as the guide describes. With
 * `isKilled`, lnd is killed while it copies the invoices, and again while it copies the payments.
 */
export async function playMigration(isKilled: boolean, environment: Environment) {
  assert.equal(environment.setup.tables, "key-value", "Pass --tables key-value.");
  const scripts = [watchdogScript, watchdogScript] as const;
  const cluster = await ChannelCluster.start(environment, { scripts });
  const { leader, standby, database } = cluster;
  await deleteOneInvoice(leader);
  await cluster.openChannel();
  const before = await describeHistory(leader);
  const roundTripMs = await database.addLatency();
  await standby.stop();
  await leader.stop();

  const { flags, sql } = readMigration();
  for (const { start, end } of isKilled ? copyingPhases : []) {
    await using killed = await leader.launchByHand(flags);
    await killed.line(start);
    await clock.sleep(2000);
    await killed.kill("SIGKILL");
    assert.doesNotMatch(
      killed.output,
      end,
      "The copy ended before the kill. Use a larger snapshot.",
    );
  }
  const migration = environment.defer(await leader.launchByHand(flags));
  await migration.line(/Elected as leader/);
  const readSeconds = startStopwatch();
  await migration.line(/Waiting for wallet encryption password/);
  const seconds = readSeconds();
  await migration.kill("SIGINT");
  const [unrepaired] = await query(database.admin, "SELECT current_value FROM invoice_sequences");
  await query(database.admin, sql);
  leader.flags.push("--db.use-native-sql");
  await leader.start();
  await leader.awaitActive();
  const after = await describeHistory(leader);

  // A node whose lnd.conf still lacks the setting must not serve the old tables.
  await standby.start();
  await leader.stop();
  await assert.rejects(standby.awaitActive(), /exited/);
  const refusal = /invoices bucket tombstoned.*SQL/.exec(standby.process.output)?.[0];
  assert.ok(refusal);
  standby.flags.push("--db.use-native-sql");
  await standby.start();
  await standby.awaitActive();
  await cluster.findLeader();
  await cluster.payBothWays();
  return {
    "ms to Postgres and back": roundTripMs,
    "seconds to migrate": seconds,
    "the last settle_index, as lnd had left it": unrepaired?.["current_value"],
    before,
    after,
    "after one more invoice and payment": await describeHistory(standby),
    "a node without the setting exits with": refusal,
    closed: !cluster.hasChannel,
  };
}
