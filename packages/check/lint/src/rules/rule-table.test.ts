import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { ruleIds } from "@leaderlab/check-model";
import { judgeIn } from "@leaderlab/check-shell/judge-in";
import { judgeFile } from "../analysis/judge-file.ts";
import { execProbe, manifest } from "../testing/manifest.ts";
import { allRules } from "./all-rules.ts";
import { ruleTable } from "./rule-table.ts";

const livenessPrefix = "livenessProbe: ";

/** Rules whose examples are parts of a manifest, or need more than a probe to go wrong. */
const needContext: ReadonlySet<string> = new Set(
  [
    "002",
    "007",
    "009",
    "011",
    "015",
    "016",
    "017",
    "018",
    "019",
    "020",
    "022",
    "023",
    "024",
    "025",
    "026",
  ].map((number) => `PROBE${number}`),
);
const runnable = ruleIds.filter((id) => id.startsWith("PROBE") && !needContext.has(id));
/** The rules whose examples are readiness scripts. */
const scripts = runnable.filter((id) => !ruleTable[id].example.right.startsWith(livenessPrefix));

for (const id of runnable) {
  test(`${id} is found in its wrong example, and in no rule's correct one`, async () => {
    if (id !== "PROBE004") assert.ok((await rulesOf(ruleTable[id].example.wrong)).includes(id));
    for (const other of runnable) {
      assert.ok(
        !(await rulesOf(ruleTable[other].example.right)).includes(id),
        `the one of ${other}`,
      );
    }
  });
}

async function rulesOf(example: string): Promise<readonly string[]> {
  const contract = "serving";
  const probe = execProbe(example.slice(livenessPrefix.length));
  const { findings } = await (example.startsWith(livenessPrefix)
    ? judgeFile({ file: "x.yaml", text: manifest({ field: "livenessProbe", probe }) }, { contract })
    : judgeFile({ file: "x.sh", text: example }, { contract, kind: "script" }));
  return findings.map(({ rule }) => rule);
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

test("every id has one rule, in a file of its own with a test beside it", () => {
  const read = (path: string) => readFileSync(new URL(path, import.meta.url), "utf8");
  const paths = [...read("all-rules.ts").matchAll(/from "(\.\/\w+\/[\w-]+)\.ts"/g)];
  // PROXY011 has no check of its own, so core's unrun-proxies.test.ts tests its advice.
  const tested = paths.map(([, path]) =>
    path === "./proxy/unrun-proxy"
      ? "PROXY011"
      : /testAdvice\(\s*"(\w+)"/.exec(read(`${path}.slow.test.ts`))?.[1],
  );
  assert.deepEqual(allRules.map(({ id }) => id).toSorted(), ruleIds.toSorted());
  assert.deepEqual(tested.toSorted(), ruleIds.toSorted());
});
