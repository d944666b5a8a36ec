import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { startEtcdTarget, targetName } from "../harness/etcd-target.ts";
import { type Lab, startLab } from "../harness/lab-command.ts";
import { longTtl } from "../harness/lab-leases.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const createInvoice = async (lab: Lab, amount = "1000") =>
  (await lab.ask("create-invoice", amount, "--payee=lnd")).said;
const pay = async (lab: Lab, invoice: string) => (await lab.ask("pay", invoice, "--wait")).said;
const paid = /^alice paid lnd [\d,]+ sat/;

describe("the network of leaderlab up", { timeout: 240_000 }, () => {
  test("alice pays over a channel at once, and again after a failover", async () => {
    await using lab = await startLab();
    assert.match(await pay(lab, await createInvoice(lab)), paid);
    assert.match(await pay(lab, await createInvoice(lab, "1btc")), /insufficient balance/);
    const invoice = await createInvoice(lab);
    await lab.ask("kill", "lnd");
    assert.match(await pay(lab, invoice), paid);
  });

  test("without a channel, only --direct-payments lets a payment arrive", async () => {
    for (const [flag, outcome] of [
      ["--peers=alice", /no route: alice has no active channel/],
      ["--direct-payments", paid],
    ] as const) {
      await using lab = await startLab("--nodes=1", flag);
      assert.match(await pay(lab, await createInvoice(lab, "1btc")), outcome);
    }
  });

  test(`a lab that joins another on ${targetName} opens its channel once it leads`, async () => {
    using folder = temporaryFolder();
    await using etcd = await startEtcdTarget(folder.path);
    const flags = ["--nodes=1", `--etcd=http://${etcd.address}`, `--ttl=${longTtl}`];
    await using first = await startLab(...flags);
    assert.match(await pay(first, await createInvoice(first)), paid);
    await using second = await startLab(...flags);
    await first.ask("stop", "lnd");
    await second.line(/"kind":"channelOpened"/);
    assert.match(await pay(second, await createInvoice(second)), paid);
  });
});
