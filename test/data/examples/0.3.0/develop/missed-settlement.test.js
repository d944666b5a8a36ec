import assert from "node:assert/strict";
import { test } from "node:test";
import { awaitEvent, startCluster } from "leaderlab/cluster";
import { authenticatedLndGrpc, createInvoice, getInvoice } from "lightning";

test("an app misses a settlement during a failover, unless it looks the invoice up", async (t) => {
  const cluster = await startCluster({ nodes: 2, sessionTtlSeconds: 60 });
  t.after(() => cluster.stop());
  const { counterparty } = cluster;
  const connect = async (name = "lnd-1") => {
    await awaitEvent(
      cluster.timeline,
      (e) => e.kind === "state" && e.node === name && e.state === "SERVER_ACTIVE",
    );
    const { cert, macaroon, grpcHost } = cluster.node(name);
    const { lnd } = authenticatedLndGrpc({ cert: btoa(cert), macaroon, socket: grpcHost });
    lnd.default.subscribeInvoices({}).on("error", () => {});
    return lnd;
  };
  const order = await createInvoice({ lnd: await connect(), description: "Order 1", tokens: 1000 });

  // The customer pays the new leader before the app has reconnected.
  await cluster.node("lnd-1").stop();
  await counterparty.pay(order.request, { wait: true });
  const lnd = await connect("lnd-2");
  const [missed] = await counterparty.missedEvents();
  assert.equal(
    missed?.message,
    'Your app was never told that invoice "Order 1" (1,000 sat) was paid.',
  );

  // The fix: look up the open orders after each reconnect.
  await getInvoice({ lnd, id: order.id });
  assert.deepEqual(await counterparty.missedEvents(), []);
});
