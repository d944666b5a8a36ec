import assert from "node:assert/strict";
import { test } from "node:test";
import type { ApiUse } from "@leaderlab/lnd-sim";
import { runAt } from "../testing/fake-terminal.ts";
import { compareRuns } from "./upgrade-report.ts";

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
