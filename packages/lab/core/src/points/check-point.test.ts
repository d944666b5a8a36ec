import assert from "node:assert/strict";
import { test } from "node:test";
import { getRelease, latestRelease } from "@leaderlab/lnd-node";
import { checkPoint } from "./check-point.ts";
import { disconnect } from "./faults/disconnect.ts";
import { kill } from "./faults/fail-over.ts";
import { stall } from "./faults/stall.ts";

const lab = { releases: [latestRelease], hasChannels: true };
const refusal = (message: RegExp) => ({ code: "LAB_INVALID_ARGUMENT", message });

for (const [name, message] of [
  ["", /Use unpaid/],
  ["unpaid#1", /append #2/],
  ["unpaid#1001", /first 1000 points/],
  ["before:SendCoins:OPEN", /not a point/],
  ["lost:sendcoins", /Did you mean SendCoins/],
  ["lost:LookupInvoice:CANCELLED", /Did you mean CANCELED/],
  [
    "lost:LookupInvoice:PAID",
    /can only report OPEN, ACCEPTED, PENDING_SETTLE, SETTLED, CANCELED or an error code/,
  ],
  ["lost:SendPaymentV2:SETTLED", /can only report INITIATED/],
  ["lost:AddInvoice:OPEN", /can only report an error code/],
  ["lost:AddInvoice:OK", /can only report an error code/],
  ["lost:GetState", /needs a macaroon/],
  ["before:SendPaymentSync", /lnd version simulates/],
  ["before:LookupInvoiceV2", /only reads/],
  ["lost:GetInfo#2", /only once/],
  ["lost:TrackPaymentV2:NOT_FOUND#2", /only once/],
  ["lost:SendPaymentV2#2", /Name a state too/],
] as const) {
  test(`the point "${name}" is refused with a hint`, () => {
    assert.throws(() => checkPoint(name, kill, lab), refusal(message));
  });
}

test("a point that an app can reach is accepted", () => {
  for (const name of [
    "lost:SendPaymentV2",
    "lost:LookupInvoice:SETTLED#2",
    "lost:TrackPaymentV2:NOT_FOUND",
    "lost:AddInvoice#3",
  ])
    assert.doesNotThrow(() => checkPoint(name, kill, lab));
  const old = { ...lab, releases: [latestRelease, getRelease("0.18")] };
  assert.doesNotThrow(() => checkPoint("before:SendPaymentSync", disconnect, old));
});

test("a point is refused if its fault or its lab does not have it", () => {
  assert.throws(
    () => checkPoint("lost:SendCoins", stall, lab),
    refusal(/only at unpaid, released, in-flight and unconfirmed/),
  );
  assert.throws(() => checkPoint("before:AddInvoice", disconnect, lab), refusal(/that spends/));
  const empty = { ...lab, hasChannels: false };
  assert.throws(() => checkPoint("in-flight", kill, empty), refusal(/without channels/));
});
