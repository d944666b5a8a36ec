import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "leaderlab/cluster";
import { authenticatedLndGrpc, createInvoice, getInvoice } from "lightning";

test("an invoice can be paid after a failover", async (t) => {
  const cluster = await startCluster({
    nodes: 2,
    proxy: {},
    clock: "virtual",
    sessionTtlSeconds: 10,
  });
  t.after(() => cluster.stop());

  // Connect to the proxy, which forwards to whichever node leads.
  const { proxy } = cluster;
  assert.ok(proxy?.grpcHost);
  const cert = Buffer.from(proxy.cert).toString("base64");
  const { lnd } = authenticatedLndGrpc({ cert, macaroon: proxy.macaroon, socket: proxy.grpcHost });
  const { id, request } = await createInvoice({ lnd, tokens: 1000 });

  await cluster.node("lnd-1").kill();
  await cluster.advance("15s"); // The lease expires, and the standby takes over.
  assert.equal(proxy.leader, "lnd-2");

  await cluster.counterparty.pay(request);
  assert.equal((await getInvoice({ lnd, id })).is_confirmed, true);
});
