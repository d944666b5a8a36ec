import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { observeRun, parseReport } from "@leaderlab/experiments/comparison";
import {
  describeDifferences,
  readRunSettings,
  realRuns,
  reportFileName,
} from "../apps/page/src/course/real-runs.ts";
import { readLesson } from "../apps/page/src/lessons/lesson.ts";
import { readRecordedIncident, reportFolder } from "./conformance/incidents/lesson-reports.ts";
import { readPolls } from "./conformance/incidents/read-polls.ts";
import { toTimeline } from "./conformance/incidents/to-timeline.ts";

const outOfDate = "run `npm run gen:reports`";

function readReport(name: string) {
  return parseReport(readFileSync(new URL(name, reportFolder), "utf8"), name);
}

function readLessonNamed(name: string) {
  const folder = new URL("../lessons/", reportFolder);
  const file = readdirSync(folder).find((candidate) => candidate.endsWith(`-${name}.md`));
  assert.ok(file !== undefined, `there is no lesson ${name}`);
  return readLesson(readFileSync(new URL(file, folder), "utf8"), file);
}

for (const realRun of realRuns) {
  test(`the report for ${realRun.lesson} shows its recording, with the stated settings`, () => {
    const { scenario, run, note } = readRecordedIncident(realRun.incident);
    const report = readReport(reportFileName(realRun));
    assert.deepEqual(report.real.events, run.events, outOfDate);
    assert.equal(report.note, note, outOfDate);
    assert.deepEqual({ ...realRun, ...readRunSettings(scenario) }, realRun);
    assert.equal(readLessonNamed(realRun.lesson).lesson, realRun.lesson);
  });
}

test("every report belongs to a lesson", () => {
  assert.deepEqual(readdirSync(reportFolder).sort(), realRuns.map(reportFileName).sort());
});

test("the converted polls have as many leaders, for as long, as the polling script counted", () => {
  const { scenario } = readRecordedIncident("three-leaders");
  const summaries = readPolls()
    .slice(0, 5)
    .map((polls) => {
      const { facts } = observeRun(toTimeline(polls, scenario));
      return `${facts.get("most leaders")} for ${Math.round(Number(facts.get("split brain")) / 1000)} s`;
    });
  assert.deepEqual(summaries, ["2 for 59 s", "2 for 54 s", "1 for 0 s", "3 for 60 s", "1 for 0 s"]);
});

test("what polling cannot see is reported as not measured", () => {
  const { facts, moments, real } = readReport("three-leaders.report.json");
  const verdicts = new Map([...facts, ...moments].map(({ name, verdict }) => [name, verdict]));
  for (const name of ["exit codes", "lnd-1's shutdown", "lnd-1's check failed"]) {
    assert.equal(verdicts.get(name), "unmeasured", name);
  }
  assert.ok(real.events.every((event) => !("code" in event)));
});

test("a lesson says how its recording differs from it", () => {
  const settings = { nodes: 3, ttlMs: 60_000, checkIntervalMs: 60_000 };
  const run = { lesson: "a", incident: "b", ...settings };
  assert.match(describeDifferences(run, settings), /same settings and the same fault/);
  assert.equal(
    describeDifferences({ ...run, nodes: 2, ttlMs: 12_000, otherSteps: "It is killed." }, settings),
    "Unlike this lesson, it has 2 nodes and a 12 s lease, so its times differ. It is killed.",
  );
});
