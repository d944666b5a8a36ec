import assert from "node:assert/strict";
import { test } from "node:test";
import { FakeDeployment } from "./testing/fake-deployment.ts";
import { listMessages } from "./testing/plant.ts";

test("a node of another release line fails the drill, and the report names the older one", async () => {
  for (const older of [1, 2]) {
    const lab = new FakeDeployment();
    lab.node(older).version = "0.21.8-beta commit=v0.21.8-beta";
    const { status, findings } = await lab.drill();
    assert.deepEqual([status, lab.commands], ["fail", ["stop lnd-1"]]);
    const { message } = findings.find((finding) => finding.status === "fail") ?? assert.fail();
    assert.equal(message, `lnd-${older} runs lnd 0.21.8, and lnd-${3 - older} runs 0.22.0`);
  }
});

test("nodes that differ only in their patch release pass with a warning", async () => {
  const lab = new FakeDeployment();
  lab.node(1).version = "0.22.10-beta commit=";
  const report = await lab.drill();
  assert.equal(report.status, "pass");
  assert.deepEqual(listMessages(report, "warning"), [
    "the nodes run different patch releases of lnd: 0.22.10, 0.22.0",
  ]);
});

test("a released invoice that the successor has collected is not lost data", async () => {
  for (const [state, status] of [
    ["SETTLED", "pass"],
    ["OPEN", "fail"],
  ] as const) {
    const lab = new FakeDeployment();
    const invoice = { add_index: 1, r_hash: Buffer.from("first"), state: "PENDING_SETTLE" };
    for (const node of lab.nodes) node.invoices = [invoice];
    lab.stop = (node) => {
      invoice.state = state;
      lab.kill(node);
    };
    assert.equal((await lab.drill()).status, status);
  }
});
