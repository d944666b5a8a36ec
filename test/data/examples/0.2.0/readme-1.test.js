import assert from "node:assert/strict";
import { test } from "node:test";
import { startLnd } from "leaderlab/lnd";
import { authenticatedLndGrpc, createInvoice, getInvoice } from "lightning";

test("an invoice is confirmed when it is paid", async (t) => {
  const node = await startLnd();
  t.after(() => node.stop());
  const cert = Buffer.from(node.cert).toString("base64");
  const { lnd } = authenticatedLndGrpc({ cert, macaroon: node.macaroon, socket: node.grpcHost });
  const { id, request } = await createInvoice({ lnd, tokens: 1000 });
  await node.payInvoice(request);
  assert.equal((await getInvoice({ lnd, id })).is_confirmed, true);
});
