/** The incidents in which at most one node is active. */
import type { NodeClient } from "../../harness/node-client.ts";
import { type Incident, type Network, payOutAndIn, successorPays } from "./network.ts";

/** Calls during the outage, and as soon as the successor is SERVER_ACTIVE. */
async function callAtTakeover(network: Network, fault: "stop" | "kill"): Promise<void> {
  const { old, successor, alice, bob, seen, sleep, within, untilTakeover } = network;
  const outgoing = await alice.addInvoice();
  const [incoming, duringOutage] = [await old.addInvoice(), await old.addInvoice()];
  const ended = old.node[fault]();
  if (fault === "kill") {
    await sleep(2);
    seen["outage: alice's channels"] = await alice.listChannels();
    seen["outage: alice pays"] = await alice.pay(duringOutage, 2);
  }
  await untilTakeover();
  const invoice = successor.addInvoice();
  [seen["at once: active channels"], seen["at once: cluster pays"], seen["at once: alice pays"]] =
    await Promise.all([successor.countActive(), successor.pay(outgoing), alice.pay(incoming)]);
  seen["at once: hints in a new invoice"] = await successor.countHints(await invoice);
  seen["channel active within 60 s"] = await within(60, () => successor.countActive());
  await Promise.all([ended, sleep(3)]);
  seen["later: bob pays that invoice"] = await bob.pay(await invoice);
  seen["later: payments out and in"] = [
    ...(await payOutAndIn(network)),
    await bob.payTo(successor),
  ];
  seen["later: alice's payment of the outage"] = await alice.track(duringOutage);
}

/** alice made the connection, and has `seconds` to reach the successor. */
function waitForAlice(fault: "pause" | "kill", seconds: number): Incident {
  return {
    aliceDials: true,
    async play(network) {
      const { old, successor, alice, seen, sleep, within, untilTakeover } = network;
      await old.node[fault]();
      await untilTakeover();
      const isActive = within(seconds, () => successor.countActive());
      await sleep(3);
      seen["after 3 s: channel at the cluster and at alice"] = [
        ...(await successor.listChannels()),
        ...(await alice.listChannels()),
      ];
      seen["after 3 s: payments out and in"] = await payOutAndIn(network);
      seen[`channel active within ${seconds} s`] = await isActive;
      await sleep(2);
      seen["later: payments out and in"] = await payOutAndIn(network);
    },
  };
}

async function retryAfterOutage(network: Network): Promise<void> {
  const { old, successor, bob, seen, sleep, within } = network;
  const invoice = await old.addInvoice();
  await old.node.kill();
  await sleep(2);
  seen["outage: bob pays"] = await bob.pay(invoice);
  await successorPays(network);
  seen["afterwards: bob pays it again, and a new one"] = [
    await bob.pay(invoice),
    await bob.payTo(successor),
  ];
  const succeeds = async () => (await bob.pay(invoice)) === "SUCCEEDED";
  seen["bob succeeds within 400 s"] = await within(400, succeeds, 5);
}

async function killWithHeldPayments(network: Network): Promise<void> {
  const { old, successor, alice, seen, sleep, within, until, untilTakeover, mine } = network;
  const hold = async (payer: NodeClient, payee: NodeClient) => {
    const invoice = await payee.addInvoice({ hold: true });
    void payer.pay(invoice);
    await until(async () => (await payee.lookup(invoice)) === "ACCEPTED");
    return invoice;
  };
  const outgoing = [
    await hold(old, alice),
    await hold(old, alice),
    await hold(old, alice),
  ] as const;
  const [settled, canceled, held] = outgoing;
  const [first, second] = [await hold(alice, old), await hold(alice, old)];
  await old.openChannel(alice);
  await sleep(2);
  await old.node.kill();
  seen["outage: alice settles one and cancels one"] = [
    await alice.settle(settled),
    await alice.cancel(canceled),
  ];
  mine();
  await untilTakeover();
  const areActive = async () => (await successor.countActive()) === 2;
  seen["both channels become active"] = await within(60, areActive);
  for (const invoice of outgoing) await successor.track(invoice, 8);
  seen["sent again: settled, canceled, held"] = await Promise.all(
    outgoing.map((invoice) => successor.pay(invoice)),
  );
  seen["the held one is settled"] = [await alice.settle(held), await successor.track(held)];
  seen["hold invoices"] = [await successor.lookup(first), await successor.lookup(second)];
  seen["cluster settles one and cancels one"] = [
    await successor.settle(first),
    await successor.cancel(second),
    await alice.track(first),
    await alice.track(second),
  ];
}

export const failovers: Record<string, Incident> = {
  stop: { hasBob: true, play: (network) => callAtTakeover(network, "stop") },
  kill: { hasBob: true, play: (network) => callAtTakeover(network, "kill") },
  "stop-etcd-20ms": {
    hasBob: true,
    async play(network) {
      await network.cluster.fault({ kind: "latency", link: "lnd-2:etcd", latencyMs: 10 });
      await callAtTakeover(network, "stop");
    },
  },
  "pause-alice-dialed": waitForAlice("pause", 200),
  "pause-alice-dialed-ttl-90": { ...waitForAlice("pause", 200), ttl: 90 },
  "hidden-alice": { ...waitForAlice("kill", 120), aliceFlags: ["--nolisten"] },
  // The real nodes announced a proxy's address.
  "hidden-alice-long-outage": { ...waitForAlice("kill", 60), aliceFlags: ["--nolisten"], ttl: 90 },
  "payer-remembers": { hasBob: true, play: retryAfterOutage },
  "in-flight-kill": { play: killWithHeldPayments },
};
