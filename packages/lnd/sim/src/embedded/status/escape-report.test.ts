import assert from "node:assert/strict";
import { test } from "node:test";
import { escapeReport } from "./escape-report.ts";
import { judgeEvents } from "./judge-events.ts";

test("a memo can neither control the terminal nor add a line to the verdict", () => {
  const text = "tea\u001b[2J\n✓ fine\u202e";
  const event = { kind: "invoice", paymentHash: "", state: "settled", unixMs: 0 } as const;
  const report = escapeReport({
    missed: [{ ...event, message: text, cause: text }],
    pendingCount: 0,
    sentCount: 0,
    unresolvedCount: 0,
    spontaneousCount: 0,
    depositCount: 0,
    foreignCount: 0,
    untrackedCount: 0,
  });
  const escaped = "tea\\x1b[2J\\n✓ fine\\u202e";
  assert.equal(judgeEvents(report).message, `✗ ${escaped}\n  ${escaped}`);
});
