import assert from "node:assert/strict";
import { test } from "node:test";
import { createChainLab, createInvoice, ln, pay } from "../testing/memory-lab.ts";

// Other clients of etcd or Postgres can overwrite any value in a node's database.
for (const garbage of ["", "not json", "null", "{}", "[1]"]) {
  test(`records overwritten with ${JSON.stringify(garbage)} fail calls, not the process`, async () => {
    const lab = await createChainLab();
    const [alice, bob] = [await lab.start(), await lab.start()];
    await lab.open(alice, bob);
    await pay(alice, await createInvoice(bob, { value: 1000 }));
    const unpaid = await createInvoice(bob, { value: 1000 });
    for (const { store } of [alice, bob]) {
      for (const [key, value] of store.entries) {
        const isRecord = key.startsWith("channeldb") && String(value).startsWith('{"');
        if (isRecord) store.entries.set(key, Buffer.from(garbage));
      }
    }
    const corrupt = { code: "UNKNOWN", message: /^corrupt record in the database/ };
    await assert.rejects(bob.call(ln.ListInvoices), corrupt);
    await assert.rejects(alice.call(ln.ListPayments), corrupt);
    assert.equal((await pay(alice, unpaid)).status, "IN_FLIGHT");
    await bob.call(ln.AddInvoice, { value: 1 });
    assert.equal(bob.process.state, "SERVER_ACTIVE");

    await bob.process.kill();
    await bob.launch(["--noseedbackup"]);
    await lab.clock.advance(1000);
    const exit = bob.events.findLast((event) => event.kind === "exited")?.exit;
    assert.match(exit?.message ?? "", corrupt.message);
  });
}
