import assert from "node:assert/strict";
import { test } from "node:test";
import type { ApiUse } from "@leaderlab/lnd-sim";
import { runAt } from "../testing/fake-terminal.ts";
import { compareRuns, renderUpgrade } from "./upgrade-report.ts";

const use = (versions: ApiUse["versions"]): ApiUse => ({
  kind: "field",
  name: "f",
  count: 1,
  versions,
});
const run = (version: string, uses: readonly ApiUse[], failure?: string) => ({
  version,
  failure,
  nodes: [{ calls: 1, uses }],
});

test("a use is reported by what happens to it up to the new version", () => {
  const changeOf = (versions: ApiUse["versions"]) =>
    compareRuns(run("0.18", [use(versions)]), run("0.20", [])).findings[0]?.change;
  assert.equal(changeOf({ deprecated: "0.17", removed: "0.21" }), "deprecated");
  assert.equal(changeOf({ deprecated: "0.17", removed: "0.20" }), "removed");
  assert.equal(changeOf({ added: "0.19" }), "added");
  assert.equal(changeOf({ added: "0.18" }), undefined);
  assert.equal(changeOf({ changed: "0.21" }), undefined);
});

test("a removed field breaks a program that passes, unless only its run on the old version sent it", () => {
  const uses = [use({ removed: "0.21" })];
  assert.equal(compareRuns(run("0.20", uses), run("0.21", uses)).verdict, "breaks");
  assert.equal(compareRuns(run("0.20", uses), run("0.21", [])).verdict, "works");
});

test("a program that always fails, or calls no node, proves nothing", () => {
  assert.equal(compareRuns(run("0.20", [], "x"), run("0.21", [], "x")).verdict, "inconclusive");
  const idle = { ...run("0.20", []), nodes: [] };
  assert.equal(compareRuns(idle, idle).verdict, "inconclusive");
});

test("bad usage exits with 2 and says what to write", async () => {
  for (const [line, message] of [
    ["--from 0.20 -- x", /name both versions/],
    ["--from 0.2 --to 0.21 -- x", /--from takes 0\.17 to/],
    ["--from 0.21 --to 0.20 -- x", /--to must be a later/],
    ["--from 0.20 --to 0.21", /name the program/],
    ["--from 0.20 --to 0.21 --env A={adress} -- x", /unknown placeholder \{adress\}/],
  ] as const) {
    const { ending, stderr } = await runAt(["upgrade", ...line.split(" ")]);
    assert.deepEqual(ending, { code: 2 });
    assert.match(stderr, message);
  }
});

test("a program that fails only on the new version is broken by it; one that only then passes works", () => {
  assert.equal(compareRuns(run("0.20", []), run("0.21", [], "x")).verdict, "breaks");
  assert.equal(compareRuns(run("0.20", [], "x"), run("0.21", [])).verdict, "works");
  const once = compareRuns(run("0.20", []), { ...run("0.21", []), nodes: [] });
  assert.equal(once.verdict, "works");
});

test("the report lists findings by change and name, each with its counts and what to do", () => {
  const uses: readonly ApiUse[] = [
    { ...use({ added: "0.19" }), name: "new" },
    { ...use({ deprecated: "0.17" }), name: "c" },
    { ...use({ deprecated: "0.19", removed: "0.21" }), name: "a", replacement: "z" },
    { ...use({ deprecated: "0.19" }), name: "b", count: 2 },
    { ...use({ changed: "0.20" }), name: "fee", note: "it is higher" },
    { ...use({ changed: "0.18" }), name: "known" },
  ];
  const node = { calls: 2, uses };
  const report = compareRuns(run("0.18", uses, "exit code 1"), {
    ...run("0.20", []),
    nodes: [node, node],
  });
  assert.equal(
    renderUpgrade(report),
    `
lnd 0.18: failed (exit code 1), 1 call
lnd 0.20: passed, 4 calls

Changed
  fee  (1× on 0.18, 2× on 0.20)
    since 0.20: it is higher

Deprecated
  a  (1× on 0.18, 2× on 0.20)
    removed in 0.21; use z
  b  (2× on 0.18, 4× on 0.20)
    leave it out
  c  (1× on 0.18, 2× on 0.20)
    leave it out

New
  new  (1× on 0.18, 2× on 0.20)
    requires 0.19 or later

The program works on lnd 0.20, as far as this run exercised it.
`,
  );
});
