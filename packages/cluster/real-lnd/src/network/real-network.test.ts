import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import * as lnd from "@leaderlab/proto/lnd";
import { NodeRecords } from "./node-records.ts";
import { ObservedGraph } from "./observed-graph.ts";
import { waitForHtlcCommit } from "./real-network.ts";

const { ListChannels, PendingChannels } = lnd.lightning.methods;
const { TrackPayments } = lnd.router.methods;
const hash = Buffer.alloc(32, 1);

test("waitForHtlcCommit resolves once the HTLC of a new payment is on a channel", async () => {
  const graph = new ObservedGraph();
  const records = new NodeRecords("lnd", { onInvoice() {}, onPayment() {}, onUnknown() {} });
  const payment = { payment_hash: hash.toString("hex"), creation_time_ns: 1 };
  const pending = PendingChannels.decodeResponse(PendingChannels.encodeResponse({}));
  let refreshCount = 0;
  const refresh = async () => {
    const pending_htlcs = ++refreshCount < 2 ? [] : [{ hash_lock: hash }];
    const listed = { channels: [{ channel_point: "ab:0", remote_pubkey: "bob", pending_htlcs }] };
    const { channels } = ListChannels.decodeResponse(ListChannels.encodeResponse(listed));
    const update = TrackPayments.encodeResponse({ ...payment, status: "IN_FLIGHT" });
    records.notePayment(TrackPayments.decodeResponse(update));
    graph.update("lnd", { channels, pending, peers: [] });
    return true;
  };
  const { signal } = new AbortController();
  const clock = createVirtualClock();
  const committed = waitForHtlcCommit(
    { refresh, records, pubkey: "lnd" },
    { graph, clock, signal },
  );
  await Promise.all([committed, clock.advance(5000)]);
  assert.equal(refreshCount, 2);
});
