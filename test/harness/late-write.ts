import { awaitEvent } from "@leaderlab/cluster-core";
import { type LabOptions, startLab } from "@leaderlab/lab-core";
import { addInvoice, callRest } from "./lab-app.ts";

/**
 * Partitions the leader of a new lab, lets its successor use the channel, and then pays from the old
 * leader. Returns whether the channel closed or that node exited, and how many channels are left.
 */
export async function attemptLateWrite(options: LabOptions): Promise<readonly [string, number]> {
  await using lab = await startLab({ nodes: 2, proxy: false, ...options });
  const old = await lab.waitForLeader();
  await lab.fault({ kind: "partition", link: `${old.name}:etcd` });
  await awaitEvent(lab.timeline, ({ kind }) => kind === "failover");
  await lab.counterparty.pay(await addInvoice(lab, 1000), { wait: true });
  await lab.heal();
  const payment_request = await addInvoice(lab.node("alice"), 2000);
  // This call gets no useful answer in either case.
  callRest(old, "/v2/router/send", { payment_request, timeout_seconds: 60 }).catch(() => {});
  const event = await awaitEvent(lab.timeline, ({ kind }) => /^(channelClosed|exited)$/.test(kind));
  const outcome = event.kind === "exited" ? `${event.node} exited with ${event.code}` : "closed";
  return [outcome, (await callRest(lab, "/v1/getinfo")).num_active_channels];
}
