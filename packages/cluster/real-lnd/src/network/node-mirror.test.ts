import assert from "node:assert/strict";
import { test } from "node:test";
import { createHostClock } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { createLightningNetwork } from "@leaderlab/lnd-lightning";
import type { MethodDefinition } from "@leaderlab/proto";
import * as lnd from "@leaderlab/proto/lnd";
import type { NodeSession } from "../node/relayed-process.ts";
import { NodeMirror } from "./node-mirror.ts";
import { ObservedGraph } from "./observed-graph.ts";

const { LookupInvoice } = lnd.lightning.methods;

function createAmpInvoice(paymentCount: number): lnd.Invoice {
  const htlcs = Array.from({ length: paymentCount }, () => ({ state: "SETTLED", amt_msat: 5000 }));
  const invoice = { r_hash: Buffer.alloc(32, 1), add_index: 1, state: "SETTLED", is_amp: true };
  const bytes = LookupInvoice.encodeResponse({ ...invoice, htlcs } as lnd.InvoiceInput);
  return LookupInvoice.decodeResponse(bytes);
}

test("a refresh finds the second payment of an AMP invoice, whose event lists only its own HTLCs", async (t) => {
  const clock = createHostClock(createRealClock());
  t.after(() => clock.end());
  const mirror = new NodeMirror({
    ...{ name: "lnd", isPeer: false, clock },
    ...{ lightning: createLightningNetwork(), graph: new ObservedGraph() },
    getPeerAddress: () => "",
    onInvoice() {},
    onPayment() {},
    onUnknown() {},
  });
  const unary = async ({ name, decodeResponse }: MethodDefinition) =>
    name === "LookupInvoice" ? createAmpInvoice(2) : decodeResponse(Buffer.alloc(0));
  const { signal } = new AbortController();
  const session = { client: { unary }, macaroon: "", signal, isPaused: () => false };
  mirror.client.session = session as unknown as NodeSession;
  mirror.noteInvoice(createAmpInvoice(1));
  mirror.noteInvoice(createAmpInvoice(1));
  assert.equal(await mirror.refresh(), true);
  assert.equal(mirror.records.netMsat, 10_000);
});
