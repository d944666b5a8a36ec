/** Everything that was injected into a lab is listed, and can be healed. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Lab, startLab } from "@leaderlab/lab-core";
import { callRest } from "../harness/lab-app.ts";
import { runLabCommand } from "../harness/run-lab-command.ts";

async function injectAll(lab: Lab): Promise<void> {
  await lab.fault({ kind: "latency", link: "client:lnd", latencyMs: 1 });
  await runLabCommand(lab, "withhold-replies lnd AddInvoice");
  lab.node("alice").override({ callDelayMs: { GetInfo: null } });
  await runLabCommand(lab, "fail-at unpaid");
  await runLabCommand(lab, "fail-next-payment stuck");
}

const listIds = (lab: Lab) => lab.faults.map(({ id }) => id);

test("faults lists every kind of injection, and heal ends each by its ID", async () => {
  await using lab = await startLab({ lndFlags: ["--sim.migration-time=1ms"] });
  await injectAll(lab);
  const ids = ["fault-1", "lnd-1.withholdReplies", "alice.callDelayMs", "fail-at", "next-payment"];
  assert.deepEqual(listIds(lab), ids);
  assert.match(await runLabCommand(lab, "faults"), /^lnd-1\.withholdReplies .*AddInvoice/m);
  for (const [index, id] of ids.entries()) {
    assert.match(await runLabCommand(lab, `heal ${id}`), new RegExp(`^healed ${id} `));
    assert.deepEqual(listIds(lab), ids.slice(index + 1));
  }
});

test("heal does not bring back what a flag had set, and the user has turned off", async () => {
  await using lab = await startLab({ lndFlags: ["--sim.withhold-replies=AddInvoice"] });
  await runLabCommand(lab, "withhold-replies lnd none");
  assert.deepEqual(listIds(lab), []);
  await lab.heal();
  assert.ok(await callRest(lab, "/v1/invoices", { value: 5 }));
});

test("an outage at a point is one fault, and heal ends it early", async () => {
  await using lab = await startLab({ nodes: 2 });
  const { payment_request } = await callRest(lab, "/v1/invoices", { value: 5 });
  await lab.failAt("unpaid", { outage: "25s" });
  const killed = new Promise((resolve) =>
    lab.timeline.onEvent((event) => event.kind === "killed" && resolve(event)),
  );
  const payment = lab.counterparty.pay(payment_request);
  await killed;
  assert.deepEqual(listIds(lab), ["fail-at"]);
  await lab.heal();
  assert.deepEqual(lab.faults, []);
  assert.equal((await payment).status, "settled");
});

for (const [name, heal] of [
  ["heal --all", (lab: Lab) => runLabCommand(lab, "heal --all")],
  ["lab.heal()", (lab: Lab) => lab.heal()],
] as const)
  test(`after ${name}, an invoice is created and paid`, async () => {
    await using lab = await startLab();
    await injectAll(lab);
    await heal(lab);
    assert.deepEqual(lab.faults, []);
    const { payment_request } = await callRest(lab, "/v1/invoices", { value: 5 });
    assert.equal((await lab.counterparty.pay(payment_request)).status, "settled");
    assert.equal(lab.points().failedAt, null);
  });
