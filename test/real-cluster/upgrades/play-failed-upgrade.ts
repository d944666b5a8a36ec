import assert from "node:assert/strict";
import { ChannelCluster } from "../channel-cluster.ts";
import type { Environment } from "../environment.ts";
import { query } from "../fenced-database.ts";
import { watchdogScript } from "../guarded-process.ts";
import { readBlock, readRestore, runBlock, toPostgresShell } from "../operations/guide.ts";
import { breakPayment, readRefusal } from "../operations/play-failed-migration.ts";
import { programs, readLndVersion } from "../programs.ts";

/** The line on which the operations guide says to alert. */
const alert = /Shutting down due to error.*/;

/** Makes an upgrade fail while it copies the payments, starts each release, and restores the dump. */
export async function playFailedUpgrade(environment: Environment) {
  const scripts = [watchdogScript, watchdogScript] as const;
  const cluster = await ChannelCluster.start(environment, { scripts });
  const { leader, standby, database } = cluster;
  const earlier = leader.program;
  await cluster.openChannel();
  await query(database.admin, breakPayment);
  await standby.stop();
  await leader.stop();
  const shell = toPostgresShell(database.admin, environment.folder);
  await runBlock(readBlock("native-sql", "pg_dump"), shell);

  leader.program = programs.lnd;
  const refusals = {
    "the new release logs": await readRefusal(leader, alert),
    "the earlier release then logs": await readRefusal(standby, alert),
  };

  await runBlock(readRestore(), shell);
  leader.program = earlier;
  await leader.start();
  await leader.awaitActive();
  await cluster.payBothWays();
  assert.ok(cluster.hasChannel);
  return { from: readLndVersion(earlier), ...refusals };
}
