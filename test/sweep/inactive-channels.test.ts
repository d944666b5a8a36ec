// A restarted lnd serves before it has reconnected to its peers.
import assert from "node:assert/strict";
import { test } from "node:test";
import { nextTurn } from "@leaderlab/clock";
import { type Lab, type LabOptions, startLab } from "@leaderlab/lab-core";
import { addInvoice, callRest } from "../harness/lab-app.ts";
import { quietAndPatient } from "./flows.ts";

const options = { timeout: 120_000 };
const labOptions = { nodes: 2, ttl: "1h", web: false };
const [paid, refused] = ["FAILURE_REASON_NONE", "FAILURE_REASON_INSUFFICIENT_BALANCE"];

const createInvoice = async ({ counterparty }: Lab) =>
  (await counterparty.createInvoice({ satoshis: 1000 })).invoice;

/** Returns the payment's failure reason, or undefined if the call has ended without a result. */
async function send(lab: Lab, payment_request: string): Promise<string | undefined> {
  const request = { payment_request, timeout_seconds: 600, no_inflight_updates: true };
  const reply = await callRest(lab, "/v2/router/send", request).catch(() => undefined);
  return reply?.result?.failure_reason;
}

/** Repeats a payment call without a pause, until a node has answered it. */
async function sendAtOnce(lab: Lab, invoice: string): Promise<string> {
  for (;;) {
    const reason = await send(lab, invoice);
    if (reason !== undefined) return reason;
  }
}

const isActive = async (lab: Lab) => (await callRest(lab, "/v1/channels")).channels[0].active;

/** Causes a failover that interrupts no payment. */
async function failOver(lab: Lab): Promise<void> {
  await lab.failAt("before:AddInvoice");
  await assert.rejects(addInvoice(lab, 1));
  await lab.waitForLeader();
}

const labs: readonly LabOptions[] = [{ nodes: 1 }, { nodes: 2 }, { nodes: 2, clock: "virtual" }];
for (const layout of labs) {
  const name = `a payment right after a failover fails, and a later one succeeds, with ${JSON.stringify(layout)}`;
  test(name, options, async () => {
    await using lab = await startLab({ ...labOptions, ...layout });
    for (const by of ["kill", "stop"] as const) {
      const invoice = await createInvoice(lab);
      await lab.failAt("before:SendPaymentV2", { by });
      assert.equal(await send(lab, invoice), undefined);
      await lab.waitForLeader();
      const info = await callRest(lab, "/v1/getinfo");
      assert.deepEqual(
        [info.num_peers, info.num_active_channels, info.num_inactive_channels],
        [0, 0, 1],
      );
      assert.equal(await send(lab, invoice), refused);
      while (!(await isActive(lab)));
      assert.equal(await send(lab, invoice), paid);
    }
  });
}

test("the channels become active for an app that never asks about them", options, async () => {
  await using lab = await startLab(labOptions);
  await failOver(lab);
  const countActive = async () => (await callRest(lab, "/v1/getinfo")).num_active_channels;
  assert.equal(await countActive(), 0);
  while ((await countActive()) === 0);
  assert.equal(await send(lab, await createInvoice(lab)), paid);
});

test("the lab's own operations never meet inactive channels", options, async () => {
  await using lab = await startLab({ ...labOptions, ttl: "3s", clock: "virtual" });
  await failOver(lab);
  assert.equal(await isActive(lab), false);
  assert.equal((await lab.counterparty.pay(await addInvoice(lab, 1000))).status, "settled");

  await failOver(lab);
  await lab.node("lnd").kill();
  await lab.waitForLeader();
  assert.equal(await send(lab, await createInvoice(lab)), paid);

  for (const { name, state } of lab.status().nodes) if (!state) await lab.node(name).start();
  await failOver(lab);
  const { channel_point } = (await callRest(lab, "/v1/channels")).channels[0];
  assert.equal((await lab.closeChannel(channel_point)).isForced, false);
});

test("a held payment keeps the channels active, unless a payment is retried", options, async () => {
  await using lab = await startLab(labOptions);
  const { invoice } = await lab.counterparty.createInvoice({ satoshis: 1000, outcome: "hold" });
  void send(lab, invoice);
  while ((await lab.counterparty.lookupInvoice(invoice)).state !== "held") await nextTurn();
  await failOver(lab);
  assert.equal(await isActive(lab), true);
  await lab.failAt("before:SendPaymentV2");
  assert.equal(await sendAtOnce(lab, await createInvoice(lab)), refused);
});

test("a sweep fails an app that takes the first answer for final", options, async () => {
  await using lab = await startLab(labOptions);
  for (const fault of ["kill", "stop", "outage"]) {
    let reason = paid;
    const sweep = lab.sweep({
      ...quietAndPatient,
      only: `${fault} before:SendPaymentV2`,
      patience: "1s",
      run: async () => (reason = await sendAtOnce(lab, await createInvoice(lab))),
      check: () => assert.equal(reason, paid),
    });
    await assert.rejects(sweep, {
      code: "LAB_SWEEP_FAILED",
      message: /channels were not active yet.*Usual fix: .*until ListChannels/s,
    });
  }
});

test("a sweep still sees an app pay twice after a lost reply", options, async () => {
  await using lab = await startLab(labOptions);
  const sweep = lab.sweep({
    ...quietAndPatient,
    only: "kill lost:SendPaymentV2:SUCCEEDED",
    patience: "1s",
    async run() {
      while ((await send(lab, await createInvoice(lab))) === undefined);
    },
    check() {},
  });
  await assert.rejects(sweep, { code: "LAB_SWEEP_FAILED", message: /The node made 2 payments/ });
});
