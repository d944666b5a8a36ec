import assert from "node:assert/strict";
import { createSystemRandom } from "@leaderlab/clock";
import { fenceSql } from "../../harness/fenced-postgres.ts";
import { ChannelCluster } from "../channel-cluster.ts";
import type { Environment } from "../environment.ts";
import { query } from "../fenced-database.ts";
import { watchdogScript } from "../guarded-process.ts";
import { programs, readLndVersion } from "../programs.ts";
import { ResourceStack } from "../resource-stack.ts";
import { clock } from "../wait-for.ts";
import { compareBooks, findsNextPayment, readBooks } from "./books.ts";
import { confirmRelease, installRelease, type UpgradeMethod } from "./upgrade-steps.ts";

/** Upgrades `count` clusters from the setup's earlier lnd. An upgrade is one-way, so each round has a new one. */
export async function playUpgrades(method: UpgradeMethod, environment: Environment, count: number) {
  const earlier = environment.setup.earlierLnd ?? assert.fail("Pass --from.");
  const rounds = [];
  while (rounds.length < count) {
    // The environment disposes of it too, in case the run is interrupted.
    await using resources = environment.defer(new ResourceStack());
    const { folder, defer } = resources;
    const setup = { ...environment.setup, earlierLnd: await installRelease(earlier, folder) };
    rounds.push(await playUpgrade(method, { ...environment, folder, defer, setup }));
    console.error(`round ${rounds.length}: ${JSON.stringify(rounds.at(-1))}`);
  }
  return { from: readLndVersion(earlier), rounds };
}

async function playUpgrade(method: UpgradeMethod, environment: Environment) {
  const scripts = [watchdogScript, watchdogScript] as const;
  const cluster = await ChannelCluster.start(environment, { scripts });
  await cluster.openChannel();
  await cluster.database.addLatency();
  const peerKey = await cluster.ldk.readKey();
  const stuckBefore = await cluster.countStuckPayments();
  const before = await readBooks(cluster.leader, peerKey);
  const storedIndex = Number(before.payments.at(-1).payment_index);
  // An upgrade can renumber the payments, so an offset would skip new ones.
  for (const node of [cluster.leader, cluster.standby]) node.paymentOffset = 0;
  const inFlightBefore = before.payments.filter(({ status }) => status === "IN_FLIGHT").length;

  // The guide stops the apps for a migration by hand. These keep paying, which is harsher.
  let seconds = 0;
  const payments = await cluster.amidPayments(async () => {
    await clock.sleep(2000 + 1000 * createSystemRandom().nextFloat());
    await query(cluster.database.admin, fenceSql);
    seconds = await method(cluster, environment.folder);
    await cluster.findLeader();
    await cluster.payBothWays();
  });
  for (const node of [cluster.leader, cluster.standby])
    assert.equal(await confirmRelease(node), readLndVersion(programs.lnd));

  // The other node must be able to take over too.
  await cluster.leader.stop();
  await cluster.standby.awaitActive();
  await cluster.findLeader();
  const resumes = await findsNextPayment(cluster.leader, storedIndex, () => cluster.payBothWays());
  const stuck = await cluster.countStuckPayments();
  const after = await readBooks(cluster.leader, peerKey);
  const status = await query(cluster.database.admin, "SELECT problem FROM lnd_fence.status");
  // This revokes its lease, so that the next round's election starts empty.
  await cluster.leader.stop();
  return {
    closed: !cluster.hasChannel,
    reason: cluster.ldk.closeReasons,
    payments,
    "seconds without a node that serves": seconds,
    ...compareBooks(before, after),
    "a scan from the stored payment_index finds the next payment": resumes,
    "stuck on lnd": stuck.lnd - inFlightBefore,
    "stuck on LDK": stuck.ldk - stuckBefore.ldk,
    "stuck HTLCs": stuck.htlcs - stuckBefore.htlcs,
    "the fence's problems": status.flatMap(({ problem }) => problem ?? []),
  };
}
