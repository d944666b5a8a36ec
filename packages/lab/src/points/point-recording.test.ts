import assert from "node:assert/strict";
import { test } from "node:test";
import { PointRecording } from "./point-recording.ts";
import { readNews } from "./read-news.ts";

test("a point is numbered by its subject, and a recording has a limit", () => {
  const recording = new PointRecording();
  const names = ["a", "a", "b", "a"].map((hash) => recording.add("unpaid", hash));
  assert.deepEqual(names, ["unpaid", undefined, "unpaid#2", undefined]);
  for (let count = 0; count < 2000; count++) recording.add("before:AddInvoice");
  assert.deepEqual(
    [recording.points.length, recording.points.at(-1)],
    [1000, "before:AddInvoice#998"],
  );
});

test("a transaction, a channel's update and an HTLC's event have states too", () => {
  const messages = [
    { tx_hash: "ab", num_confirmations: 0 },
    { tx_hash: "ab", num_confirmations: 1 },
    { chan_pending: undefined, chan_open: {} },
    { event_type: "SEND", settle_event: {} },
    { type: "INACTIVE_CHANNEL" },
    { txid: "ab" },
  ];
  assert.deepEqual(
    messages.flatMap(readNews).map(({ state }) => state),
    ["UNCONFIRMED", "CONFIRMED", "CHAN_OPEN", "SETTLE_EVENT", "INACTIVE_CHANNEL"],
  );
});
