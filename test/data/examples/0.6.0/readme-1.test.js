import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { startLab } from "leaderlab";
import { authenticatedLndGrpc, createInvoice, getInvoice } from "lightning";

test("the shop books every payment, wherever the leader fails", async (t) => {
  // Two nodes behind a proxy, with funds and a channel to a peer.
  const lab = await startLab({ nodes: 2 });
  t.after(() => lab.stop());
  const cert = Buffer.from(lab.cert).toString("base64");
  const { lnd } = authenticatedLndGrpc({ cert, macaroon: lab.macaroon, socket: lab.grpcHost });
  let revenueMsat = 0;

  await lab.sweep({
    async run() {
      const { id, request } = await createInvoice({ lnd, tokens: 1000 });
      await lab.counterparty.pay(request);
      let invoice; // Remove this retry, and the sweep reports a payment that was never booked.
      while (!(invoice = await getInvoice({ lnd, id }).catch(() => null))) await setTimeout(100);
      revenueMsat += Number(invoice.received_mtokens);
    },
    check: ({ gainedMsat }) => assert.equal(revenueMsat, gainedMsat),
  });
});
