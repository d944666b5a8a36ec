import assert from "node:assert/strict";
import { test } from "node:test";
import { LogTail } from "./log-tail.ts";

test("the tail keeps the last 1,000 lines, cuts long ones, and passes everything on", () => {
  const tail = new LogTail({ unixNow: () => 0 });
  const texts: string[] = [];
  const log = tail.record((_level, _subsystem, text) => texts.push(text));
  for (let index = 0; index < 1500; index++) log("INF", "LTND", `line ${index}`);
  log("ERR", "RPCS", "x".repeat(5000));
  assert.equal(tail.lines.length, 1000);
  assert.match(tail.lines[0] ?? "", / \[INF\] LTND: line 501$/);
  assert.equal(tail.lines.at(-1)?.length, 2000);
  assert.equal(texts.length, 1501);
  assert.equal(texts.at(-1)?.length, 5000);
});
