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

test("with native SQL, the error for an unknown channel has the prefix of its release", async () => {
  const lab = createMemoryLab();
  const node = await lab.start(...nativeSqlFlags);
  const message = "could not fetch preferred channel: edge not found";
  for (const request of [{ chan_id: "1" }, { chan_point: `${"ab".repeat(32)}:0` }])
    await assert.rejects(node.call(ln.GetChanInfo, request), { code: "NOT_FOUND", message });
  for (const [version, message] of [
    ["0.21", "could not fetch channel: edge not found"],
    ["0.19", "edge not found"],
  ]) {
    const older = await createMemoryLab().start(...nativeSqlFlags, `--sim.version=${version}`);
    await assert.rejects(older.call(ln.GetChanInfo, { chan_id: "1" }), { message });
  }
});
