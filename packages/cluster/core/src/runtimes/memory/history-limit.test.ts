import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { createEtcd } from "@leaderlab/etcd-core";
import { createHistoryLimit } from "./history-limit.ts";

test("history is compacted up to the oldest election key, once no cut-off client can need it", async () => {
  const clock = createVirtualClock();
  const core = createEtcd();
  for (let count = 0; count < 10; count++) core.put({ key: "k", value: "v" });
  let keys = [8, 5];
  const limit = createHistoryLimit(clock, { keyRevisions: () => keys, retentionMs: 1000 });
  const compactedAfter = async (ms: number) => {
    await clock.advance(ms);
    limit(core);
    return Math.max(0, core.compactRevision);
  };
  assert.equal(await compactedAfter(0), 0);
  keys = [];
  assert.equal(await compactedAfter(999), 0);
  assert.equal(await compactedAfter(1), 4);
  assert.equal(await compactedAfter(1000), 10);
});
