import assert from "node:assert/strict";
import { test } from "node:test";
import { startLab } from "leaderlab";
import { authenticatedLndGrpc, createInvoice, getInvoice } from "lightning";

test("an invoice is paid during a failover", async (t) => {
  const lab = await startLab({ nodes: 2 }); // Funded, with a channel to alice, behind a proxy.
  t.after(() => lab.stop());
  const cert = Buffer.from(lab.cert).toString("base64");
  const { lnd } = authenticatedLndGrpc({ cert, macaroon: lab.macaroon, socket: lab.grpcHost });
  const { id, request } = await createInvoice({ lnd, tokens: 1000 });

  await lab.node("lnd").kill(); // "lnd" is the leader.
  await lab.counterparty.pay(request, { wait: true });
  await lab.waitForLeader();
  assert.equal((await getInvoice({ lnd, id })).is_confirmed, true);
});
