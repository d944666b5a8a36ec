import assert from "node:assert/strict";
import { test } from "node:test";
import {
  createInvoice,
  createMemoryLab,
  ln,
  nativeSqlFlags,
  pay,
  send,
} from "../testing/memory-lab.ts";

for (const [version, prefix] of [
  ["0.20", ""],
  ["0.21", "failed to initialize payment: payment is not initializable: "],
]) {
  test(`with native SQL, lnd ${version} has the SQL store for invoices${prefix && " and payments"}`, async () => {
    const lab = createMemoryLab();
    const [node, peer] = [
      await lab.start(...nativeSqlFlags, `--sim.version=${version}`),
      await lab.start(),
    ];
    const invoices = [];
    for (const value of [1, 2, 3]) invoices.push(await createInvoice(node, { value }));
    for (const invoice of invoices.toReversed()) await pay(peer, invoice);
    const replay = await node.stream(ln.SubscribeInvoices, { settle_index: 1 }).take();
    assert.deepEqual(
      replay.map(({ settle_index }) => settle_index),
      ["3", "2"],
    );

    const invoice = await createInvoice(peer, { value: 1 });
    await pay(node, invoice);
    assert.equal(await send(node, invoice).finalStatus(), `${prefix}invoice is already paid`);
  });
}
