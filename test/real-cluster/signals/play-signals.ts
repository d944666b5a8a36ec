/** Records what our scripts, guides and alerts read from lnd: its log, its exit codes and its tables. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { runToEnd, type TestProcess } from "../../harness/child-process.ts";
import { awaitSync, type Chain, startChain } from "../chain.ts";
import { type ClusterDatabase, startClusterDatabase } from "../cluster-database.ts";
import type { Environment } from "../environment.ts";
import { createFencedDatabase, query } from "../fenced-database.ts";
import { writePasswordFile } from "../lnd-client.ts";
import { readBlock } from "../operations/guide.ts";
import { breakPayment } from "../operations/play-failed-migration.ts";
import { programs } from "../programs.ts";
import { RealLnd } from "../real-lnd.ts";
import { clock, waitFor } from "../wait-for.ts";
import { SignalRecorder } from "./signal-recorder.ts";

const waitsForPassword = /Waiting for wallet encryption password/;

interface Harness {
  readonly environment: Environment;
  readonly chain: Chain;
  readonly database: ClusterDatabase;
  readonly recorder: SignalRecorder;
  /** The flag with which a node unlocks its wallet, and the one with which it may create one. */
  readonly passwordFlags: readonly string[];
  createNode(name: string, flags: readonly string[]): RealLnd;
  /** Starts lnd without the watchdog. */
  launch(node: RealLnd, ...flags: string[]): Promise<TestProcess>;
}

/** Takes one cluster through each situation. It starts with key-value tables, and ends in native SQL. */
export async function playSignals(environment: Environment) {
  const { folder, etcd, defer } = environment;
  const chain = defer(await startChain(folder));
  await chain.call("generate", 1);
  const database = await startClusterDatabase(environment);
  const harness: Harness = {
    ...{ environment, chain, database, passwordFlags: writePasswordFile(folder) },
    recorder: new SignalRecorder(folder),
    createNode(name, flags) {
      // Each node has an election of its own, so that none waits for another's lease.
      const election = `--cluster.etcd-election-prefix=/${name}/`;
      const options = { name, folder, etcd, member: etcd.members[0] };
      return new RealLnd({ ...options, flags: [...chain.lndFlags, election, ...flags] });
    },
    launch: async (node, ...flags) =>
      defer(await node.launchByHand(["--wallet-unlock-password-file=", ...flags])),
  };
  const node = harness.createNode("lnd-1", [`--db.postgres.dsn=${database.nodes[0]}`]);
  const { output: version } = await runToEnd([programs.lnd, "--version"]);
  await playStarts(harness, node);
  await playExits(harness, node);
  await playMigrations(harness, node);
  await playOtherWallets(harness);
  return { version: version.trim(), situations: harness.recorder.situations };
}

/** Starts a node, and waits until it serves. */
async function serve({ launch, passwordFlags }: Harness, node: RealLnd, ...flags: string[]) {
  const lnd = await launch(node, ...passwordFlags, ...flags);
  await node.awaitServing(lnd);
  return lnd;
}

async function playStarts(harness: Harness, node: RealLnd): Promise<void> {
  const { environment, chain, database, recorder, launch, passwordFlags } = harness;
  const [unlock = ""] = passwordFlags;
  const first = await launch(node);
  await node.createWallet();
  await awaitSync(chain, node);
  // This leaves a failed payment, which a later migration must copy.
  const { payment_request } = await node.call("/v1/invoices", { value: 1 });
  await node.call("/v2/router/send", {
    ...{ payment_request, allow_self_payment: true },
    ...{ timeout_seconds: 5, no_inflight_updates: true },
  });
  await first.kill();
  const second = await serve(harness, node);
  await recorder.add("serves", second, { stop: "SIGTERM", dsn: database.admin });

  const wrongFile = join(environment.folder, "wrong-password");
  writeFileSync(wrongFile, "another password");
  await recorder.add("wrong password", await launch(node, unlock.replace(/=.*/, `=${wrongFile}`)));
  const taken = new URL(database.admin).host;
  await recorder.add("peer port in use", await launch(node, unlock, `--listen=${taken}`));

  const { admin, nodes } = await createFencedDatabase(database.server.dsn, "empty");
  const stranger = harness.createNode("stranger", [`--db.postgres.dsn=${nodes[0]}`]);
  await recorder.add("no wallet", await launch(stranger, unlock), { dsn: admin });
}

async function playExits(harness: Harness, node: RealLnd): Promise<void> {
  const { environment, chain, database, recorder, launch } = harness;
  const leader = await serve(harness, node, "--healthcheck.leader.interval=2s");
  const standby = harness.createNode("lnd-2", [
    `--db.postgres.dsn=${database.nodes[1]}`,
    "--cluster.etcd-election-prefix=/lnd-1/",
  ]);
  const waiting = await launch(standby);
  await waitFor("a standby", async () => (await standby.call("/v1/state"))?.state);
  await clock.sleep(2000);
  await recorder.add("standby is stopped", waiting, { stop: "SIGTERM" });
  await database.server.stop();
  await chain.call("generate", 1);
  await clock.sleep(10_000);
  await database.server.start();
  await environment.etcd.say("del", "--prefix", "/lnd-1/");
  await recorder.add("misses a block, and loses its key", leader);

  const deposed = await serve(harness, node);
  await query(database.nodes[1] ?? "", "CREATE SCHEMA IF NOT EXISTS public");
  const replies = await Promise.all([1, 2, 3, 4].map(() => node.call("/v1/getinfo")));
  await recorder.add("is fenced", deposed, { replies: replies.map((reply) => reply?.message) });

  const locked = await launch(node);
  await locked.line(waitsForPassword);
  await query(database.nodes[1] ?? "", "CREATE SCHEMA IF NOT EXISTS public");
  // The fence has ended the node's sessions, so its first attempts can fail for that reason alone.
  for (let count = 0; count < 4; count++) await node.unlockWallet();
  await recorder.add("is unlocked after it was fenced", locked, {
    stop: "SIGTERM",
    dsn: database.admin,
  });
}

async function playMigrations(harness: Harness, node: RealLnd): Promise<void> {
  const { database, recorder, launch } = harness;
  const dsn = database.admin;
  /** Runs the migration until it fails or has succeeded. */
  const migrate = async (situation: string) => {
    const lnd = await launch(node, "--db.use-native-sql");
    const isOpen = await lnd.line(waitsForPassword).catch(() => false);
    await recorder.add(situation, lnd, { dsn, ...(isOpen && { stop: "SIGINT" }) });
  };
  await query(dsn, breakPayment);
  await migrate("migration fails");
  await recorder.add("native SQL is turned off", await launch(node));
  await query(dsn, "DELETE FROM channeldb_kv WHERE key = 'payment-duplicate-bucket'");
  await migrate("migration succeeds");
  await query(dsn, readBlock("native-sql", "invoice_sequences"));

  // This is what a kill leaves just after schema migration 9, which adds columns, and so cannot run twice.
  await query(
    dsn,
    "UPDATE schema_migrations SET version = 9, dirty = true",
    "DELETE FROM migration_tracker WHERE version > 10",
  );
  await migrate("migration was killed");
  await query(dsn, readBlock("operations", "nullif(version - 1"));
  await migrate("applied migration is repeated");
}

async function playOtherWallets(harness: Harness): Promise<void> {
  const { environment, database, recorder, launch } = harness;
  const { admin: dsn, nodes } = await createFencedDatabase(database.server.dsn, "wallet");
  const sqlWallet = [`--db.postgres.dsn=${nodes[0]}`, "--db.use-native-sql-wallet"];
  const { output: help } = await runToEnd([programs.lnd, "--help"]);
  const kinds = {
    ...(help.includes("use-native-sql-wallet") && { "SQL wallet": sqlWallet }),
    "wallet in etcd": ["--db.backend=etcd"],
  };
  const listKeys = async () => {
    const keys = await environment.etcd.say(
      "get",
      "--prefix",
      "--keys-only",
      "--limit=1",
      "walletdb",
    );
    return keys.includes("walletdb") ? ["walletdb"] : [];
  };
  for (const [kind, flags] of Object.entries(kinds)) {
    const node = harness.createNode(kind.replaceAll(" ", "-"), flags);
    const empty = await launch(node);
    await empty.line(waitsForPassword);
    await recorder.add(`no ${kind} yet`, empty, { stop: "SIGINT", dsn, keys: await listKeys() });
    const lnd = await launch(node);
    await node.createWallet();
    await lnd.line(/LightningWallet opened/);
    await recorder.add(kind, lnd, { stop: "SIGTERM", dsn, keys: await listKeys() });
  }
}
