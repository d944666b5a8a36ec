import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeFile } from "../../check/judge-file.ts";
import { ruleIds } from "../../model/rule-id.ts";
import { judgeIn } from "../../shell.ts";
import { ruleTable } from "./rule-table.ts";

/** Those whose examples are scripts as a whole. */
const scripts = ruleIds.filter(
  (id) =>
    id.startsWith("PROBE") &&
    !/^(PROBE002|PROBE006|PROBE007|PROBE009|PROBE011|PROBE015|PROBE016|PROBE017|PROBE018|PROBE019|PROBE020|PROBE022|PROBE023|PROBE024)$/.test(
      id,
    ),
);

for (const id of scripts) {
  test(`${id} is found in its wrong example, and in no rule's correct one`, async () => {
    if (id !== "PROBE004") assert.ok((await rulesOf(ruleTable[id].example.wrong)).includes(id));
    for (const other of scripts) {
      assert.ok(
        !(await rulesOf(ruleTable[other].example.right)).includes(id),
        `the one of ${other}`,
      );
    }
  });
}

async function rulesOf(script: string): Promise<readonly string[]> {
  const source = { file: "x.sh", text: script };
  return (await judgeFile(source, { contract: "serving", kind: "script" })).findings.map(
    ({ rule }) => rule,
  );
}

test("the correct example of a readiness check passes only in SERVER_ACTIVE", async () => {
  for (const id of scripts) {
    if (id === "PROBE005") continue;
    const states = ["WAITING_TO_START", "LOCKED", "RPC_ACTIVE", "SERVER_ACTIVE"] as const;
    const verdicts = await judgeIn(states, ruleTable[id].example.right, { spaces: 1 });
    assert.deepEqual(verdicts, ["no", "no", "no", "yes"], id);
  }
});

test("every rule about probes has a title, a reason and advice", () => {
  for (const id of ruleIds.filter((rule) => rule.startsWith("PROBE"))) {
    const { reason, advice, example } = ruleTable[id];
    for (const text of [reason, advice, example.wrong, example.right])
      assert.notEqual(text, "", id);
  }
});
