import assert from "node:assert/strict";
import { test } from "node:test";
import { type ChannelBalances, StateHistory } from "@leaderlab/cluster-core/state";
import { readLink, writeLink } from "../run-link.ts";
import { startRun } from "../simulation/start-run.ts";
import { Lanes } from "./lanes.ts";
import { channelRows, describePayment, locatePayment } from "./money-view.ts";

const channel = (from: string, to: string, inFlight = 0): ChannelBalances => {
  return {
    channelPoint: from + to,
    status: "open",
    from,
    to,
    capacity: 9,
    fromBalance: 5,
    toBalance: 3,
    inFlight,
  };
};

test("the timeline has channels, blocks, and each payment once with its route and its effect", async () => {
  const link = "nodes=1&peers=2&seed=1&do=5s.pay.lnd:carol:10000,7s.pay.bob:lnd:900000";
  const { spec } = readLink(link);
  assert.equal(writeLink(spec), link);
  const run = await startRun(spec);
  await run.runTo(9000);
  assert.deepEqual(run.problems, []);
  const { events } = run;
  assert.equal(events.filter(({ kind }) => kind === "channelOpened").length, 2);
  const mined = events.flatMap((event) =>
    event.kind === "blocksMined" ? `${event.blocks}:${event.transactions}` : [],
  );
  assert.deepEqual(
    mined,
    ["1:1", "6:1", "1:1", "6:1"],
    "coins, then the funding, for each channel",
  );
  const { channels } = new StateHistory(events).last;
  assert.deepEqual(
    channels.map(({ to, toBalance, inFlight }) => [to, toBalance, inFlight]),
    [
      ["bob", 210_001, 0],
      ["carol", 110_000, 0],
    ],
  );
  assert.deepEqual(
    channels.map(({ capacity }) => capacity),
    [1_000_000, 500_000],
  );
  const lanes = new Lanes();
  for (const event of events) lanes.add(event);
  assert.deepEqual(
    lanes.payments.map((one) => [
      describePayment(one),
      one.route.join(),
      one.feeMsat,
      one.isSettled,
    ]),
    [
      ["−10,000 to carol", "lnd,bob,carol", 1010, true],
      ["+900,000 from bob", "", 0, false],
    ],
  );
});

test("each channel of any network is in one row, which leads away from the cluster", () => {
  const rows = channelRows(
    [channel("c", "b"), channel("b", "lnd"), channel("c", "d"), channel("lnd", "e")],
    2,
  );
  assert.deepEqual(
    rows.map((row) => row.map(({ near, nearBalance, far }) => `${near} ${nearBalance} ${far}`)),
    [["lnd 3 b", "b 3 c"], ["lnd 5 e"], ["c 5 d"]],
  );
});

test("a payment travels hop by hop, rests where it is held, and is gone when it has arrived", () => {
  const route = ["lnd", "b", "c"];
  const sent = {
    payment: "",
    from: "lnd",
    to: "c",
    satoshis: 1,
    route,
    feeMsat: 0,
    fromMs: 0,
    isSettled: true,
  };
  const channels = [channel("lnd", "b", 1), channel("b", "c")];
  const placeAt = (atMs: number, toMs?: number) =>
    locatePayment({ ...sent, toMs }, channels, atMs, 100);
  assert.deepEqual(placeAt(125, 1), { from: "b", to: "c", fraction: 0.25 });
  assert.equal(placeAt(200, 1), undefined);
  assert.deepEqual(placeAt(9000), { from: "lnd", to: "b", fraction: 0.5 });
});
