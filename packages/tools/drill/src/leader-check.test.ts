import assert from "node:assert/strict";
import { test } from "node:test";
import type { Inspection } from "./inspect.ts";
import { judgeLeaderCheck } from "./leader-check.ts";

test("an lnd that has no leader check gets a warning", () => {
  const config = { "db.backend": "etcd", "cluster.leader-session-ttl": "60" };
  const finding = judgeLeaderCheck({ config } as unknown as Inspection, new Set());
  assert.match(finding?.message ?? "", /shows no leader check/);
});
