/** The incidents in which the old leader outlives its lease. */
import { methods } from "../../harness/node-client.ts";
import { type Incident, type Network, payOutAndIn, successorPays } from "./network.ts";

/** Ends the split brain, and restarts the successor so that it reads the database again. */
export async function assessDamage(network: Network): Promise<void> {
  const { old, successor, alice, seen, sleep, within, mine } = network;
  if (old.node.isUp) await old.node.kill();
  await sleep(3);
  await successor.node.kill();
  await successor.node.start();
  const serves = () => successor.node.state === "SERVER_ACTIVE";
  seen["in the end, lnd can start"] = await within(240, serves);
  successor.reconnect();
  await sleep(5);
  seen["in the end, payments out and in"] = await payOutAndIn(network);
  mine();
  await sleep(6);
  const channels = [...(await alice.listChannels()), ...(await successor.listChannels())];
  seen["in the end, the channel is open"] = channels.length === 2;
}

async function revokeLease({ cluster, untilTakeover }: Network): Promise<void> {
  await cluster.administer({ action: "revokeLease", node: "lnd-1" });
  await untilTakeover();
}

async function wakeAndPay(network: Network, isCallWaiting: boolean): Promise<void> {
  const { old, alice, seen, sleep, within } = network;
  await old.node.pause();
  await successorPays(network);
  const invoice = await alice.addInvoice();
  const waiting = isCallWaiting ? old.pay(invoice) : undefined;
  await sleep(1);
  await old.node.resume();
  seen["old leader pays at once"] = await (waiting ?? old.pay(invoice));
  const succeeds = async () => (await old.payTo(alice, 6)) === "SUCCEEDED";
  seen["old leader can pay within 20 s"] = await within(20, succeeds, 0.4);
  await sleep(1);
  await assessDamage(network);
}

/** Starts a payment in each direction, 12 times. */
export async function startTraffic({ old, alice, sleep }: Network): Promise<void> {
  for (let count = 0; count < 24; count++) {
    const [payer, payee] = count % 2 === 0 ? [old, alice] : [alice, old];
    void payer.pay(await payee.addInvoice());
    await sleep(0.08);
  }
}

export async function partitionAndPay(network: Network): Promise<void> {
  const { cluster, old, alice, seen, sleep } = network;
  const partition = await cluster.fault({ kind: "partition", link: "lnd-1:etcd" });
  await successorPays(network);
  await partition.undo();
  seen["old leader pays"] = await old.payTo(alice, 5);
  await sleep(15);
  await assessDamage(network);
}

function pauseInTraffic(end: "resume" | "kill"): Incident {
  return {
    ttl: 90,
    check: "60s",
    async play(network) {
      await startTraffic(network);
      await network.old.node.pause();
      await successorPays(network);
      await network.old.node[end]();
      await network.sleep(15);
      await assessDamage(network);
    },
  };
}

async function stayIdle(network: Network): Promise<void> {
  const { old, successor, seen, sleep, within } = network;
  await revokeLease(network);
  await sleep(70);
  seen["nodes with an active channel"] =
    (await old.countActive()) + (await successor.countActive());
  await old.node.kill();
  seen["the successor gets the channel"] = await within(150, () => successor.countActive());
}

export async function payOnBoth(network: Network): Promise<void> {
  const { cluster, old, successor, alice, sleep } = network;
  await revokeLease(network);
  for (const endMs = cluster.clock.now() + 35_000; cluster.clock.now() < endMs; await sleep(0.5)) {
    // A fenced node has exited, and cannot add an invoice.
    await Promise.allSettled(
      [old, successor].flatMap((node) => [node.payTo(alice, 6), alice.payTo(node, 6)]),
    );
  }
  await assessDamage(network);
}

async function useBothWallets(network: Network): Promise<void> {
  const { old, successor, alice, seen, sleep, until } = network;
  await revokeLease(network);
  const streams = [old, successor].map((node) => node.subscribe(methods.SubscribeInvoices, {}));
  await sleep(3);
  const invoice = await successor.addInvoice();
  seen["alice pays the successor's invoice"] = await alice.pay(invoice);
  await sleep(3);
  const [first, second] = streams.map(({ messages }) => messages.map(({ state }) => state));
  seen["events on each node's stream"] = { "lnd-1": first, "lnd-2": second };
  seen["lookups"] = [await old.lookup(invoice), await successor.lookup(invoice)];
  const held = await successor.addInvoice({ hold: true });
  void alice.pay(held);
  await until(async () => (await successor.lookup(held)) === "ACCEPTED");
  seen["successor settles a hold invoice; its state; alice's payment"] = [
    await successor.settle(held),
    await successor.lookup(held),
    await alice.track(held, 8),
  ];
  const addresses = new Set<string>();
  for (let count = 0; count < 3; count++) {
    addresses.add(await old.newAddress()).add(await successor.newAddress());
  }
  seen["equal addresses of 3"] = 6 - addresses.size;
  await sleep(5);
  const shared = await alice.addInvoice();
  seen["old, then new, pay one invoice"] = [await old.pay(shared), await successor.pay(shared)];
  await assessDamage(network);
}

export const splitBrains: Record<string, Incident> = {
  "woken-leader-pays": { play: (network) => wakeAndPay(network, false) },
  "woken-leader-call-waiting": { play: (network) => wakeAndPay(network, true) },
  "cut-off-leader-pays": { play: partitionAndPay },
  "paused-in-traffic-quick-check": pauseInTraffic("resume"),
  "paused-in-traffic-fenced": pauseInTraffic("kill"),
  "split-idle": { play: stayIdle },
  "split-traffic": { play: payOnBoth },
  "split-wallet": { aliceDials: true, play: useBothWallets },
};
