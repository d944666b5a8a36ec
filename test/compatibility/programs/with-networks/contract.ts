import assert from "node:assert/strict";
import { test } from "node:test";
import {
  actionWord,
  commandFile,
  duplicateIds,
  expectationsOf,
  expectedOf,
  expectedWord,
  fileKindOf,
  hasLine,
  logLines,
  readConf,
  SourcePositions,
  shellOf,
  sourceOf,
  spanWord,
  tooLarge,
  visibleText,
} from "@leaderlab/contract";

test("a file's kind is detected, and lints the file", () => {
  const source = sourceOf(
    "probe.sh",
    Buffer.from("#!/bin/sh\nlncli state | jq -r .State | grep -qx SERVER_ACTIVE\n"),
  );
  const { findings } = fileKindOf(source).lint(source, { contract: "serving" });
  assert.ok(findings.some(({ rule }) => rule === "PROBE001"));
  assert.ok(hasLine(source.text, /^lncli/));
  assert.equal(new SourcePositions(source).offsetOf(2, 1), 10);
});

test("lnd.conf files are read and compared", () => {
  const text = "[cluster]\ncluster.enable-leader-election=true\ncluster.id=a\n";
  assert.equal(readConf({ file: "a.conf", text }).at(-1)?.value, "a");
  assert.equal(
    duplicateIds([
      { file: "a.conf", text },
      { file: "b.conf", text },
    ]).length,
    1,
  );
});

test("the helpers for reports format values", () => {
  const command = ["sh", "-c", "true"];
  assert.equal(shellOf(command)?.index, 2);
  assert.match(actionWord({ kind: "exec", command }), /true/);
  assert.deepEqual(
    [spanWord(1500), expectedWord("readiness", "yes"), visibleText("\x1b")],
    ["1.5 s", "ready", "\\x1b"],
  );
  assert.equal(logLines("a\nb").length, 2);
  assert.match(tooLarge(commandFile), /MiB|KiB/);
  assert.equal(expectedOf("readiness", "LOCKED", "serving"), "no");
  assert.ok(expectationsOf("readiness", "serving").some(({ state }) => state === "LOCKED"));
});
