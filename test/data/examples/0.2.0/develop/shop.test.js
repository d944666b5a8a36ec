import assert from "node:assert/strict";
import { test } from "node:test";
import { startLnd } from "leaderlab/lnd";
import { authenticatedLndGrpc, createInvoice, pay } from "lightning";

test("the shop is paid, and cannot pay its supplier", async (t) => {
  const { counterparty, cert, macaroon, grpcHost, stop } = await startLnd();
  t.after(stop);
  const { lnd } = authenticatedLndGrpc({ cert: btoa(cert), macaroon, socket: grpcHost });

  const { request } = await createInvoice({ lnd, tokens: 2100 });
  assert.equal((await counterparty.pay(request)).status, "settled");
  await assert.rejects(counterparty.pay(request), { reason: "already_paid" });

  const { invoice } = await counterparty.createInvoice({ satoshis: 500, outcome: "fail" });
  await assert.rejects(pay({ lnd, request: invoice }));
});
