import assert from "node:assert/strict";
import { test } from "node:test";
import { FakeSweepLab } from "../testing/fake-sweep.ts";
import type { SweepOptions } from "./sweep-options.ts";

async function listPlayed(points: readonly string[], options: Partial<SweepOptions> = {}) {
  const lab = new FakeSweepLab();
  return (await lab.sweep({ run: () => points.map((point) => lab.pass(point)), ...options }))
    .played;
}

test("a sweep plays every fault that needs no help from the app", async () => {
  const name = (kinds: string[]) => kinds.map((kind) => `${kind} in-flight`);
  const points = ["in-flight", "before:AddInvoice"];
  const listKinds = (options = {}) => listPlayed(points, { only: "in-flight", ...options });
  assert.deepEqual(await listKinds(), name(["kill", "stop", "reboot", "abort", "stall", "outage"]));
  // Each kill is then as long as an outage.
  const options = { reboot: false, abort: false, outage: "5s" };
  assert.deepEqual(await listKinds(options), name(["kill", "stop", "stall"]));
});

const invoicePoints = ["before:AddInvoice", "lost:AddInvoice", "unpaid"];
const outagePoints: readonly [string, string[], string[]][] = [
  ["subscribes", [...invoicePoints, "lost:SubscribeInvoices:SETTLED", "unpaid#2"], ["unpaid"]],
  [
    "polls",
    [...invoicePoints, "lost:GetInfo", "lost:LookupInvoice:OPEN", "lost:LookupInvoice:SETTLED"],
    ["unpaid", "lost:LookupInvoice:SETTLED"],
  ],
  [
    "pays",
    ["lost:DecodePayReq", "before:SendPaymentV2", "in-flight", "lost:SendPaymentV2:SUCCEEDED"],
    ["in-flight", "before:SendPaymentV2"],
  ],
  [
    "holds an invoice",
    ["before:AddHoldInvoice", "before:SettleInvoice", "lost:SettleInvoice"],
    ["before:SettleInvoice", "lost:SettleInvoice"],
  ],
  ["only creates an invoice", ["before:AddInvoice", "lost:AddInvoice"], ["before:AddInvoice"]],
];
for (const [app, points, expected] of outagePoints) {
  test(`an app that ${app} meets a long outage only where giving up matters`, async () => {
    const outages = expected.map((point) => `outage ${point}`);
    assert.deepEqual(await listPlayed(points, { only: "outage" }), outages);
  });
}

test("an app that gives up after 2 s fails, and the replay fails too", async () => {
  for (const only of [undefined, "outage lost:LookupInvoice:SETTLED"]) {
    const lab = new FakeSweepLab();
    let hasGivenUp = false;
    async function run() {
      const startMs = lab.clock.now();
      if (lab.pass("lost:LookupInvoice:SETTLED")) await lab.points.recovery;
      hasGivenUp ||= lab.clock.now() - startMs > 2000;
    }
    const verdict = { code: "LAB_SWEEP_FAILED", fault: "outage" };
    await assert.rejects(lab.sweep({ run, check: () => !hasGivenUp, only }), verdict);
  }
});

test("a sweep in which no fault took effect is no pass", async () => {
  const lab = new FakeSweepLab();
  function run() {
    lab.pass("before:SendPaymentV2");
    lab.pass("in-flight");
    if (lab.points.injection) lab.points.injection.isConfirmed = false;
  }
  const verdict = { code: "LAB_SWEEP_INCONCLUSIVE", message: /saw none take effect/ };
  await assert.rejects(lab.sweep({ run, only: "abort", abort: true }), verdict);
});
