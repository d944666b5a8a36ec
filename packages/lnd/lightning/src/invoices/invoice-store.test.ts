import assert from "node:assert/strict";
import { copyFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { openFileStore } from "@leaderlab/lnd-node/testing";
import { createInvoiceStore } from "./invoice-store.ts";

test("invoices in a database of leaderlab 0.1.0 are listed, also after its conversion", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "leaderlab-invoices-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const path = join(folder, "wallet.db");
  copyFileSync(
    new URL("../../../../../test/data/leaderlab-0.1.0/wallet.db", import.meta.url),
    path,
  );
  for (let opening = 0; opening < 2; opening++) {
    const store = await openFileStore(path, { clock: createVirtualClock(), timeoutMs: 1 });
    const memos = [];
    const list = createInvoiceStore(store).list({ offset: 0, isReversed: false });
    for await (const { memo } of list) memos.push(memo);
    await store.close();
    assert.deepEqual(memos, ["kept in bolt"]);
  }
});
