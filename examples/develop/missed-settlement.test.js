import assert from "node:assert/strict";
import { test } from "node:test";
import { startLab } from "leaderlab";
import { authenticatedLndGrpc, createInvoice, getInvoice } from "lightning";

test("an app misses a settlement during a failover, unless it looks the invoice up", async (t) => {
  const lab = await startLab({ nodes: 2, ttl: "60s" });
  t.after(() => lab.stop());
  const { counterparty } = lab;
  const connect = async () => {
    const { cert, macaroon, grpcHost } = await lab.waitForLeader();
    const { lnd } = authenticatedLndGrpc({ cert: btoa(cert), macaroon, socket: grpcHost });
    lnd.default.subscribeInvoices({}).on("error", () => {});
    return lnd;
  };
  const order = await createInvoice({ lnd: await connect(), description: "Order 1", tokens: 1000 });

  // The customer pays the new leader before the app has reconnected.
  await lab.node("lnd").stop();
  await counterparty.pay(order.request, { wait: true });
  const lnd = await connect();
  const [missed] = await counterparty.missedEvents();
  assert.equal(
    missed?.message,
    'Your app was never told that invoice "Order 1" (1,000 sat) was paid.',
  );

  // The fix: look up the open orders after each reconnect.
  await getInvoice({ lnd, id: order.id });
  assert.deepEqual(await counterparty.missedEvents(), []);
});
