import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeCommand, judgeScript } from "./judge.ts";
import { commandsIn, isEndless, readScript, ShellSyntaxError } from "./scripts.ts";

const node = { state: "SERVER_ACTIVE", spaces: 2 } as const;

test("deprecated functions are still synchronous", () => {
  assert.equal(judgeScript("lncli state | grep -q SERVER_ACTIVE", node), "yes");
  assert.equal(judgeScript("lncli state | grep -q LOCKED", node), "no");
  assert.equal(judgeCommand(["lncli", "state"], { ...node, state: "nothing-listening" }), "no");
  const script = readScript("while true; do lncli state; done");
  assert.equal(isEndless(script), true);
  assert.equal([...commandsIn(script)].length, 3);
  assert.throws(() => readScript("if"), ShellSyntaxError);
});
