/** The two methods of docs/guides/upgrade-a-cluster.md, for a cluster of two hosts. */
import assert from "node:assert/strict";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { ChannelCluster } from "../channel-cluster.ts";
import { query } from "../fenced-database.ts";
import { readBlock, readMigration, runBlock, toPostgresShell } from "../operations/guide.ts";
import { programs } from "../programs.ts";
import type { RealLnd } from "../real-lnd.ts";
import { startStopwatch } from "../wait-for.ts";

/** Upgrades a cluster to the lnd under test, and returns the seconds for which no node served. */
export type UpgradeMethod = (cluster: ChannelCluster, folder: string) => Promise<number>;

/** Installs `program` as the lnd of both hosts, with the guide's command, and returns its path. */
export async function installRelease(program: string, folder: string): Promise<string> {
  const bin = join(folder, "bin");
  mkdirSync(bin, { recursive: true });
  const command = readBlock("upgrade-a-cluster", "sudo install", {
    "lnd lncli": '"$(command -v "$LND")" "$(command -v "$LNCLI")"',
    "/usr/local/bin/": '"$BIN"',
  });
  await runBlock(command, { env: { LND: program, LNCLI: programs.lncli, BIN: bin } });
  return join(bin, "lnd");
}

/** Runs the guide's pipeline on a node's log, and returns the version that it confirms. */
export async function confirmRelease(node: RealLnd): Promise<string> {
  const pipeline = readBlock("upgrade-a-cluster", "Version Info", { "journalctl -u lnd": "cat" });
  const input = node.processes.map(({ output }) => `${output}\n`).join("");
  const output = await runBlock(pipeline, { input });
  return /^.* version=(\S+).*\nwatchdog: following/.exec(output)?.[1] ?? assert.fail(output);
}

export const restartInTurn: UpgradeMethod = async (cluster, folder) => {
  const { leader, standby } = cluster;
  await installRelease(programs.lnd, folder);
  await standby.stop();
  await standby.start();
  await confirmRelease(standby);
  const readSeconds = startStopwatch();
  await leader.stop();
  const [seconds] = await Promise.all([standby.awaitActive().then(readSeconds), leader.start()]);
  return seconds;
};

export const migrateByHand: UpgradeMethod = async (cluster, folder) => {
  const { leader, standby, database } = cluster;
  await standby.stop();
  const readSeconds = startStopwatch();
  await leader.stop();
  await installRelease(programs.lnd, folder);
  await runBlock(readBlock("native-sql", "pg_dump"), toPostgresShell(database.admin, folder));
  const { flags, sql } = readMigration();
  await using migration = await leader.launchByHand(flags);
  await migration.line(/Waiting for wallet encryption password/);
  await migration.kill("SIGINT");
  await query(database.admin, sql);
  await leader.start();
  const [seconds] = await Promise.all([leader.awaitActive().then(readSeconds), standby.start()]);
  return seconds;
};
