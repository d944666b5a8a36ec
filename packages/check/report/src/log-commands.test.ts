import assert from "node:assert/strict";
import { test } from "node:test";
import type { CheckReport } from "@leaderlab/check-model";
import { formatReports, reportFormats } from "./format-reports.ts";
import { logLines } from "./log-commands.ts";
import { brokenReport } from "./testing/sample-reports.ts";

const said = "::set-output name=a::b\n  ::error::c\n##[add-mask]d ##[error]e";

/** Texts that a probe's output, a file name or a message could contain. */
const report: CheckReport = {
  ...brokenReport,
  target: said,
  findings: brokenReport.findings.map((finding) => ({ ...finding, subject: said, message: said })),
  notices: [{ message: said }],
  tables: brokenReport.tables.map((table) => ({
    ...table,
    probe: said,
    rows: table.rows.map((row) => ({
      ...row,
      runs: row.runs.map((run) => ({ ...run, output: said })),
    })),
  })),
};

/** As GitHub's runner matches them: `::` after blanks, `##[` anywhere. */
const command = /^\s*::|##\[/;

test("no format prints a line that GitHub's log would treat as a command from a probe", () => {
  for (const format of reportFormats) {
    for (const line of formatReports([report], format).split("\n")) {
      const rest = format === "github" ? line.replace(/^::(error|warning|notice) /, "") : line;
      assert.doesNotMatch(rest, command, format);
    }
  }
  const { reports } = JSON.parse(formatReports([report], "json"));
  assert.equal(reports[0].target, said, "JSON's escapes are the same text");
});

test("lines for a log are those of the text, with what would steer it written out", () => {
  assert.deepEqual(logLines("lncli state\n ::error::x\n##[group]\u001b[2J"), [
    "lncli state",
    " \\x3a:error::x",
    "#\\x23[group]\\x1b[2J",
  ]);
});
