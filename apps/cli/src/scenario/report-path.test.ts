import assert from "node:assert/strict";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { compareRuns, writeReport } from "@leaderlab/experiments/comparison";
import { runAt } from "../testing/fake-terminal.ts";
import { checkReportPath, defaultReportPath } from "./report-path.ts";

const folder = mkdtempSync(join(tmpdir(), "leaderlab-report-"));
after(() => rmSync(folder, { recursive: true }));

const run = { originMs: 0, endMs: 0, events: [] };
const report = writeReport({
  ...compareRuns({ observations: [], typical: run }, run),
  runs: 1,
  scenario: { name: "partition", source: "partition.yaml", nodes: 3, ttlMs: 3000 },
  programs: "lnd",
  predicted: run,
  real: run,
  log: [],
});

function createFile(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

test("a report is named after the scenario's file, and goes into the working directory", () => {
  assert.equal(defaultReportPath("incidents/partition.yaml"), "partition.report.json");
  assert.equal(defaultReportPath("killed-leader"), "killed-leader.report.json");
});

test("a report replaces only an earlier report of the same scenario", () => {
  const earlier = createFile("earlier.json", report);
  const notes = createFile("notes.json", "my notes");
  const names = readdirSync(folder);
  checkReportPath(earlier, "partition");
  checkReportPath(join(folder, "new.json"), "partition");
  assert.throws(
    () => checkReportPath(earlier, "outage"),
    /is not a report of outage\. Pass --report/,
  );
  assert.throws(() => checkReportPath(notes, "partition"), /already exists/);
  for (const path of [folder, join(folder, "missing", "a.json")])
    assert.throws(() => checkReportPath(path, "partition"), /could not be written.*Pass --report/);
  assert.deepEqual(readdirSync(folder), names);
  assert.equal(readFileSync(earlier, "utf8"), report);
});

test("leaderlab replay explains what is wrong with a report, and exits with 2", async () => {
  const cases = [
    [[createFile("cut.json", report.slice(0, 100))], /cut\.json is a damaged report/],
    [[createFile("empty.report.json", "")], /empty\.report\.json is a damaged report/],
    [[createFile("later.json", report.replace('"version":1', '"version":2'))], /Upgrade leaderlab/],
    [["--at=5s", createFile("good.json", report)], /open it without --at/],
  ] as const;
  for (const [args, message] of cases) {
    const { ending, stderr } = await runAt(["replay", ...args]);
    assert.deepEqual(ending, { code: 2 });
    assert.match(stderr, message);
  }
});
