import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { type Lab, startLab } from "@leaderlab/lab-core";
import { addInvoice, callRest, readBalance } from "../harness/lab-app.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const cluster = { nodes: 2, clock: "virtual", ttl: "90s" } as const;
const findNode = (lab: Lab, name: string) => lab.status().nodes.find((node) => node.name === name);

for (const db of [undefined, "etcd"] as const) {
  test(`an older standby exits when it is elected after a newer leader (${db ?? "stored"})`, async () => {
    await using lab = await startLab({ ...cluster, lndVersion: "0.21.8", ...(db && { db }) });
    await lab.setNode("lnd-2", { lndVersion: "0.20.3" });
    assert.equal(findNode(lab, "lnd-2")?.state, "WAITING_TO_START");
    await lab.setNode("lnd-1", { alias: "restarted" });
    assert.equal(findNode(lab, "lnd-2")?.state, null);
    const log = readFileSync(findNode(lab, "lnd-2")?.logPath ?? "", "utf8");
    assert.match(log, /CHDB: Refusing to revert from db_version=35 to lower version=33/);
    assert.match((await callRest(lab, "/v1/getinfo")).version, /^0\.21\.8/);
  });
}

for (const options of [{}, { db: "etcd" }] as const) {
  test(`a 0.21 standby finds no wallet if 0.22 created it: ${JSON.stringify(options)}`, async () => {
    await using lab = await startLab({ ...cluster, ...options });
    await lab.setNode("lnd-2", { lndVersion: "0.21" });
    await lab.setNode("lnd-1", { alias: "restarted" });
    assert.equal(findNode(lab, "lnd-2")?.state, null);
    const log = readFileSync(findNode(lab, "lnd-2")?.logPath ?? "", "utf8");
    assert.match(log, /password file was specified but wallet does not exist/);
    assert.match((await callRest(lab, "/v1/getinfo")).version, /^0\.22/);
  });

  test(`a forgotten 0.21 standby cannot read a released invoice: ${JSON.stringify(options)}`, async () => {
    await using lab = await startLab({ ...cluster, ...options, lndVersion: "0.21" });
    await lab.setNode("lnd-2", { lndVersion: "0.22" });
    await lab.node("lnd-1").restart();
    assert.equal((await lab.waitForLeader()).name, "lnd-2");
    await addInvoice(lab, 500);
    const invoice = await addInvoice(lab, 1000);
    const { paymentHash } = await lab.counterparty.pay(invoice, { collect: false });
    const balance = await readBalance(lab);

    await lab.node("lnd-2").restart();
    assert.equal((await lab.waitForLeader()).name, "lnd-1");
    const collected = await readBalance(lab);
    assert.ok(collected >= balance + 1000);
    for (const path of [`/v1/invoice/${paymentHash}`, "/v1/invoices"])
      assert.equal((await callRest(lab, path)).message, "unknown invoice state Unknown");
    for (const query of ["pending_only=true", "num_max_invoices=1"])
      assert.equal((await callRest(lab, `/v1/invoices?${query}`)).invoices.length, 1);
    await assert.rejects(lab.counterparty.collectPayment(invoice), /let a node with 0\.22 lead/);

    await lab.node("lnd-1").restart();
    assert.equal((await lab.waitForLeader()).name, "lnd-2");
    assert.equal(await readBalance(lab), collected);
    const { state, settle_index } = await callRest(lab, `/v1/invoice/${paymentHash}`);
    assert.deepEqual([state, settle_index], ["SETTLED", "1"]);
  });
}

test("a whole lab goes back to an older release, and its log says that lnd would not", async () => {
  using folder = temporaryFolder();
  const dir = folder.path;
  {
    await using lab = await startLab({ ...cluster, dir });
    for (const name of ["lnd-2", "lnd-1"]) await lab.setNode(name, { lndVersion: "0.20" });
    assert.match((await callRest(lab, "/v1/getinfo")).version, /^0\.20/);
    for (const name of ["lnd-1", "lnd-2"]) await lab.setNode(name, { lndVersion: "" });
  }
  await using lab = await startLab({ ...cluster, dir, lndVersion: "0.18" });
  assert.match((await callRest(lab, "/v1/getinfo")).version, /^0\.18/);
  for (const name of ["lnd-1", "alice"]) {
    const log = readFileSync(join(dir, "logs", `${name}.log`), "utf8");
    assert.match(log, /\[WRN\] LTND: Not simulated: lnd 0\.18\.5 .* real one exits instead/);
  }
});

test("a stored lab starts although its first node is older than its last leader", async () => {
  using folder = temporaryFolder();
  const options = { ...cluster, dir: folder.path };
  {
    await using lab = await startLab(options);
    await lab.setNode("lnd-1", { lndVersion: "0.20" });
  }
  await using lab = await startLab(options);
  assert.equal((await lab.waitForLeader()).name, "lnd-1");
});
