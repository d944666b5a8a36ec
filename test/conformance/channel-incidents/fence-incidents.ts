/** The incidents of fence.jsonl that can be played in memory. */
import { methods } from "../../harness/node-client.ts";
import { type Incident, type Network, successorPays } from "./network.ts";
import { assessDamage, partitionAndPay, payOnBoth, startTraffic } from "./split-brains.ts";

async function wake(network: Network): Promise<void> {
  await network.old.node.resume();
  await network.sleep(12);
  await assessDamage(network);
}

async function freezeInTraffic(network: Network): Promise<void> {
  await startTraffic(network);
  await network.old.node.pause();
  await successorPays(network);
  await wake(network);
}

async function stayIdle(network: Network): Promise<void> {
  await network.cluster.administer({ action: "revokeLease", node: "lnd-1" });
  await network.untilTakeover();
  await network.sleep(5);
  await assessDamage(network);
}

async function wakeAfterExpiry(network: Network): Promise<void> {
  const { cluster, old, alice, sleep, until } = network;
  const invoice = await alice.addInvoice({ hold: true });
  void old.pay(invoice);
  await until(async () => (await alice.lookup(invoice)) === "ACCEPTED");
  await sleep(2);
  await old.node.pause();
  await successorPays(network);
  await alice.settle(invoice);
  await sleep(2);
  cluster.lightning.ledger?.mine(200);
  await wake(network);
}

async function wakeAndSpend(network: Network): Promise<void> {
  const { old, alice, sleep } = network;
  const { channels } = await old.call(methods.ListChannels, {});
  const [funding_txid_str = "", index] = channels[0]?.channel_point.split(":") ?? [];
  const addr = await alice.newAddress();
  await old.node.pause();
  await successorPays(network);
  const channel_point = { funding_txid_str, output_index: Number(index) };
  old.subscribe(methods.CloseChannel, { channel_point, force: true });
  old.call(methods.SendCoins, { addr, amount: 50_000, sat_per_vbyte: 5 }).catch(() => {});
  await sleep(1);
  await wake(network);
}

/** The standby loses its lease and takes over all the same. The restarted leader is elected beside it. */
async function leadWithoutKey(network: Network): Promise<void> {
  const { cluster, old: first, successor: second, alice, sleep, until, untilTakeover } = network;
  await cluster.administer({ action: "revokeLease", node: "lnd-2" });
  await first.node.stop();
  await untilTakeover();
  await until(async () => (await second.payTo(alice)) === "SUCCEEDED");
  await first.node.start();
  await until(() => first.node.state === "SERVER_ACTIVE");
  first.reconnect();
  // The timeline has only this node's first write without a key, which was before the takeover.
  network.seen["the old leader wrote late"] = await second.addInvoice().then(Boolean, () => false);
  await sleep(20);
  await assessDamage({ ...network, old: second, successor: first });
}

export const fenceIncidents: Record<string, Incident> = {
  "cut-off": { play: partitionAndPay },
  frozen: { check: "10s", play: freezeInTraffic },
  revoked: { play: payOnBoth },
  idle: { play: stayIdle },
  "woken-after-expiry": { play: wakeAfterExpiry },
  "woken-spends": { flags: ["--no-macaroons"], play: wakeAndSpend },
  "keyless-standby": { play: leadWithoutKey },
};
