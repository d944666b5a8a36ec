import assert from "node:assert/strict";
import { test } from "node:test";
import { promisify } from "node:util";
import { awaitEvent, startCluster } from "leaderlab/cluster";
import { authenticatedLndGrpc, createInvoice } from "lightning";

test("an app misses a settlement during a failover, unless it passes settle_index", async (t) => {
  const cluster = await startCluster({ nodes: 2, sessionTtlSeconds: 60 });
  t.after(() => cluster.stop());
  const connect = async (name = "lnd-1") => {
    await awaitEvent(
      cluster.timeline,
      (e) => e.kind === "state" && e.node === name && e.state === "SERVER_ACTIVE",
    );
    const { cert, macaroon, grpcHost } = cluster.node(name);
    return authenticatedLndGrpc({ cert: btoa(cert), macaroon, socket: grpcHost }).lnd;
  };

  let lnd = await connect();
  const before = await createInvoice({ lnd, description: "before", tokens: 1000 });
  const during = await createInvoice({ lnd, description: "during", tokens: 1000 });
  await cluster.counterparty.pay(before.request);
  const { settle_index } = await promisify(lnd.default.lookupInvoice).call(lnd.default, {
    r_hash_str: before.id,
  });

  // The customer pays the new leader before the app has reconnected.
  await cluster.node("lnd-1").stop();
  lnd = await connect("lnd-2");
  await cluster.counterparty.pay(during.request);

  // Subscribes as the app does, and returns the orders that it ships, up to the one named "last".
  const shipOrders = async (request = {}) => {
    const shipped = [];
    for await (const { state, memo } of lnd.default
      .subscribeInvoices(request)
      .on("error", () => {})) {
      if (state === "SETTLED") shipped.push(memo);
      if (shipped.includes("last")) return shipped;
    }
  };
  const buggy = shipOrders();
  const fixed = shipOrders({ settle_index });
  const last = await createInvoice({ lnd, description: "last", tokens: 1000 });
  await cluster.counterparty.pay(last.request);
  assert.deepEqual(await buggy, ["last"]);
  assert.deepEqual(await fixed, ["during", "last"]);
});
