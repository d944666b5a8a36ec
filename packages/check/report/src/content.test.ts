import assert from "node:assert/strict";
import { test } from "node:test";
import { ruleTable } from "@leaderlab/check-lint";
import { type CheckReport, formatDuration } from "@leaderlab/check-model";
import type { Log } from "sarif";
import { conclusionOf } from "./conclusion.ts";
import { formatReports } from "./format-reports.ts";
import { casesOf } from "./report-case.ts";
import { brokenReport, goodReport } from "./testing/sample-reports.ts";

const { target, probes, findings, notices, tables, scenarios } = brokenReport;
const [fixable, unfixable, warning] = [
  findings.slice(0, 1),
  findings.slice(1, 2),
  findings.slice(2),
];
const reportWith = (parts: Partial<CheckReport>): CheckReport => ({
  ...goodReport,
  target,
  tables: [],
  ...parts,
});

test("the conclusion sums up a report, and names the most useful next step", () => {
  const conclusions: readonly (readonly [Partial<CheckReport>, RegExp])[] = [
    [{}, /No known mistake found with --contract leader: no rule is broken\. Not checked/],
    [{ probes, findings: warning }, /No errors with --contract leader, but 1 warning: 1 probe\./],
    [{ findings: fixable }, /^Broken: PROBE001\. Next: npx --no leaderlab fix deploy\/lnd\.yaml$/],
    [{ findings: fixable, target: "a command" }, /Next: npx --no leaderlab explain PROBE001$/],
    [
      { findings: unfixable, problems: ["x"] },
      /, 1 part not judged\. Next: npx --no leaderlab explain PROBE003$/,
    ],
    [
      { isStrict: true, findings: [...warning, ...unfixable] },
      /Next: npx --no leaderlab explain PROBE003$/,
    ],
    [{ tables }, /^Broken: 1 of 13 states wrong\. Next: .* in SERVER_ACTIVE/],
    [{ scenarios }, /^Broken: 1 of 1 scenario broken\. Next: .* failover by kill/],
    [{ problems: ["first", "second"] }, /^Not judged: first$/],
    [{ problems: ["first"], isUnjudged: true }, /^Not judged: first$/],
    [{ isEmpty: true }, /^Nothing to judge/],
    [{ isUnrelated: true }, /^Unrelated/],
  ];
  for (const [parts, text] of conclusions) assert.match(conclusionOf(reportWith(parts)), text);
});

test("the formats for people show each part of a report, and no heading without content", () => {
  const shown: readonly (readonly [Partial<CheckReport>, ...RegExp[]])[] = [
    [{ findings: unfixable }, /dash has no pipefail/, /pipefail out/, /lnd\.yaml:4:31/],
    [{ notices }, /not checked: |Not checked(?::\n|<)/, /readynessProbe/],
    [{ tables }, /exit code/, /garbage/],
    [{ scenarios }, /2 min 3 s/, /never turned ready/],
    [{ problems: ["no dash", "no jq"] }, /Not judged/, /no dash/, /no jq/],
  ];
  for (const format of ["table", "markdown", "html"] as const) {
    for (const [parts, ...texts] of shown) {
      for (const text of texts) {
        assert.match(formatReports([reportWith(parts)], format), text);
        assert.doesNotMatch(formatReports([reportWith({})], format), text);
      }
    }
  }
});

test("the table's last line counts several targets, and is always a verdict", () => {
  const lastLine = (...reports: readonly CheckReport[]) =>
    formatReports(reports, "table").trimEnd().split("\n").at(-1);
  const answers = [{ question: "failover", holds: false, detail: "no node served" }] as const;
  const unsurvived = { ...goodReport, survivals: [{ subject: "lnd", answers }] };
  for (const line of [lastLine(unsurvived), lastLine(goodReport, unsurvived)])
    assert.match(line ?? "", /^! No errors .*, but a failover that can fail[:.]/);
  assert.equal(lastLine(goodReport), "✓ No known mistake found with --contract leader: 1 state.");
  assert.equal(
    lastLine(goodReport, goodReport),
    "✓ No known mistake found with --contract leader: 2 targets checked.",
  );
  assert.equal(lastLine(goodReport, goodReport, brokenReport), "✗ 1 of 3 targets failed.");
  const unchecked = { ...goodReport, problems: ["the lab itself failed"] };
  assert.equal(lastLine(goodReport, unchecked), "✗ 1 of 2 targets not judged.");
  assert.equal(
    lastLine(brokenReport, unchecked),
    "✗ 1 of 2 targets failed, and 1 of 2 targets not judged.",
  );
  assert.equal(lastLine(goodReport, reportWith({ isUnrelated: true })), lastLine(goodReport));
});

test("a case has its position, and only a subject without findings passes as a whole", () => {
  const cases = (parts: Partial<CheckReport>) =>
    casesOf(reportWith(parts)).map(({ outcome, position }) => [outcome, position?.line]);
  assert.deepEqual(cases({}), []);
  assert.deepEqual(cases({ probes }), [["passed", undefined]]);
  assert.deepEqual(cases({ findings: fixable }), [["failed", 4]]);
  assert.deepEqual(cases({ probes, findings: fixable }), [["failed", 4]]);
  assert.deepEqual(cases({ notices }), [["skipped", 2]]);
  assert.deepEqual(
    cases({ probes, tables }).filter(([outcome]) => outcome === "failed"),
    [["failed", 2]],
  );
});

test("in SARIF the help of a rule is its advice", () => {
  const { runs }: Log = JSON.parse(formatReports([brokenReport], "sarif"));
  const rule = runs[0]?.tool.driver.rules?.find(({ id }) => id === "PROBE001");
  assert.equal(rule?.help?.text, ruleTable.PROBE001.advice);
});

test("a duration changes its unit where rounding would reach the next one", () => {
  assert.deepEqual(
    [999.4, 999.5, 59_949, 59_950, 3_599_000, 3_600_000, 5_400_000, Infinity].map(formatDuration),
    ["999 ms", "1 s", "59.9 s", "1 min", "59 min 59 s", "1 h", "1 h 30 min", "forever"],
  );
});

test("SARIF calls a run successful unless the check could not run", () => {
  const successes = [goodReport, brokenReport, reportWith({ problems: ["x"] })].map((report) => {
    const { runs }: Log = JSON.parse(formatReports([report], "sarif"));
    return runs[0]?.invocations?.[0]?.executionSuccessful;
  });
  assert.deepEqual(successes, [true, true, false]);
});

test("TAP numbers the cases of a target from 1", () => {
  const points = formatReports([reportWith({ findings })], "tap").match(/(?<=^ +)(not )?ok \d+/gm);
  assert.deepEqual(points, ["not ok 1", "not ok 2", "ok 3"]);
});
