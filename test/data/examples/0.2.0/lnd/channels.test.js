import assert from "node:assert/strict";
import { test } from "node:test";
import { startNetwork } from "leaderlab/lnd";
import { authenticatedLndGrpc, createInvoice, getChannelBalance, pay } from "lightning";

test("a payment over bob costs a fee, and is refused when it is too large", async (t) => {
  const network = await startNetwork({
    nodes: ["alice", "bob", "carol"],
    channels: [
      { from: "alice", to: "bob", capacity: 1_000_000 },
      { from: "bob", to: "carol", capacity: 500_000, pushed: 100_000 },
    ],
  });
  t.after(() => network.stop());
  const [alice, carol] = [network.node("alice"), network.node("carol")].map((node) => {
    const cert = Buffer.from(node.cert).toString("base64");
    return authenticatedLndGrpc({ cert, macaroon: node.macaroon, socket: node.grpcHost }).lnd;
  });
  const { request } = await createInvoice({ lnd: carol, tokens: 20_000 });
  assert.equal((await pay({ lnd: alice, request })).fee, 1);
  assert.equal((await getChannelBalance({ lnd: carol })).channel_balance, 120_000);
  const large = await createInvoice({ lnd: carol, tokens: 450_000 });
  await assert.rejects(pay({ lnd: alice, request: large.request }));
});
