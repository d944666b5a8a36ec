import { ChannelCluster } from "../channel-cluster.ts";
import type { Environment } from "../environment.ts";
import { watchdogScript } from "../guarded-process.ts";
import { programs, readLndVersion } from "../programs.ts";
import { holdReleasedInvoice } from "../released-invoice.ts";
import { waitFor } from "../wait-for.ts";

/** Upgrades one node of two, and kills it with a released invoice. Then upgrades the other, as the guide says. */
export async function playOlderStandby(environment: Environment) {
  const scripts = [watchdogScript, watchdogScript] as const;
  const cluster = await ChannelCluster.start(environment, { scripts });
  const { leader: older, standby: newer } = cluster;
  const from = readLndVersion(older.program);
  const failOver = async () => {
    const { leader, standby } = cluster;
    await leader.stop();
    await Promise.all([standby.awaitActive(), leader.start()]);
    await cluster.findLeader();
  };
  await cluster.openChannel();
  newer.program = programs.lnd;
  await newer.stop();
  await newer.start();
  await failOver();
  await cluster.payBothWays();

  const finish = await holdReleasedInvoice(cluster);
  await failOver();
  await waitFor("the collection", async () => {
    const [channel] = await older.read("/v1/channels", "channels");
    return channel.active && channel.pending_htlcs.length === 0;
  });
  const answers = {
    ListInvoices: (await older.call("/v1/invoices")).message,
    "invoices with pending_only": (await older.read("/v1/invoices?pending_only=true", "invoices"))
      .length,
  };

  older.program = programs.lnd;
  await failOver();
  const outcome = await finish();
  await cluster.payBothWays();
  return { from, "the older node answers": answers, ...outcome, closed: !cluster.hasChannel };
}
