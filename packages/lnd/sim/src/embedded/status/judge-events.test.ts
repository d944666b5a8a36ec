import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeEvents } from "./judge-events.ts";

test("a log that had no room for an item is no pass", () => {
  const counts = {
    pendingCount: 0,
    unresolvedCount: 0,
    spontaneousCount: 0,
    depositCount: 0,
    foreignCount: 0,
  };
  const report = { ...counts, missed: [], sentCount: 5, untrackedCount: 0 };
  assert.equal(judgeEvents(report).status, "pass");
  const { status, message } = judgeEvents({ ...report, untrackedCount: 3 });
  assert.equal(status, "inconclusive");
  assert.match(message, /3 of your app's invoices and payments were not followed/);
});
