import assert from "node:assert/strict";
import { test } from "node:test";
import { FakeDeployment, type FakeNode } from "./testing/fake-deployment.ts";
import { listMessages, useFreeze } from "./testing/plant.ts";

function deploy(first: FakeNode["channels"], second = first): FakeDeployment {
  const lab = new FakeDeployment();
  lab.node(1).channels = first;
  lab.node(2).channels = second;
  return lab;
}

for (const denied of [[], ["ListChannels", "ListInvoices", "ListPayments"]]) {
  const macaroon = denied.length > 0 ? "a narrow macaroon" : "readonly.macaroon";

  test(`with ${macaroon}, a slow peer passes and its time is reported`, async () => {
    const lab = Object.assign(deploy({ a: true }, { a: false }), { denied });
    lab.clock.setTimer(196_000, () => Object.assign(lab.node(2).channels, { a: true }));
    const report = await lab.drill({ timeoutMs: 300_000 });
    assert.equal(report.status, "pass");
    assert.ok(Math.abs(Number(report.failovers[0]?.channelDowntimeMs) - 190_000) < 1500);
    assert.match(
      listMessages(report, "pass").join(),
      /active again after 1\d\d\.\d s and 14\.\d s$/,
    );
    assert.ok(!report.notTested.includes("connections to peers"));
    assert.equal(/which channels/.test(report.notTested.join()), denied.length > 0);
  });

  test(`with ${macaroon}, a channel that stays inactive fails`, async () => {
    const lab = Object.assign(deploy({ a: true, b: true }, { a: false, b: true }), { denied });
    assert.deepEqual(listMessages(await lab.drill(), "fail"), [
      "lnd-2 serves, but 1 of 2 active channels did not come back within 60 s",
    ]);
  });
}

test("another channel that becomes active does not make up for one that is lost", async () => {
  const report = await deploy({ a: true, b: false }, { a: false, b: true }).drill();
  assert.match(listMessages(report, "fail").join(), /1 of 1 active channel did not come back/);
});

test("a channel that is lost when the old leader resumes fails", async () => {
  const lab = deploy({ a: true });
  useFreeze(lab, (node) => {
    lab.node(2).channels = {};
    lab.kill(node);
  });
  assert.deepEqual(listMessages(await lab.drill(), "fail"), [
    "lnd-2 no longer has 1 of 1 active channel",
  ]);
});

test("a successor with another wallet is not blamed on its peers", async () => {
  for (const fields of [{ publicKey: "other" }, { acceptsMacaroon: false }]) {
    const lab = deploy({ a: true }, {});
    Object.assign(lab.node(2), fields);
    assert.equal((await lab.drill()).findings.at(-1)?.check, "data");
  }
});

test("channels that are inactive from the start are named, and count for the confirmation", async () => {
  const report = await deploy({ a: false }).drill({ confirm: async (_, count) => count === 1 });
  assert.equal(report.status, "pass");
  assert.match(listMessages(report, "warning").join(), /^already inactive.* 1 of 1 channel$/);
  assert.ok(report.notTested.includes("connections to peers"));
});
