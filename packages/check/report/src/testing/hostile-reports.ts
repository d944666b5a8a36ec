import type { CheckReport } from "@leaderlab/check-model";
import * as fc from "fast-check";
import { brokenReport } from "./sample-reports.ts";

const specialStrings = [
  "\u001b[31mred\u001b[0m",
  "]]>",
  "\"'`",
  "a\nb\r\nc",
  "\u0000\u0007\u009b",
  "🦊👩‍👩‍👧",
  "</script><script>alert(1)</script>",
  "::error file=x::y",
  "# SKIP",
  "\\#",
  "%0A%",
  "| a | b",
  "<!--",
  "&lt;",
  "\u202egnp.exe",
  "\ud800",
  "```",
  "--- \n  ...",
  "$(rm -rf ~)",
];

/** Random text mixed with strings that have a meaning in some output format. */
const hostileText: fc.Arbitrary<string> = fc
  .array(
    fc.oneof(fc.constantFrom(...specialStrings), fc.string({ unit: "binary", maxLength: 8 })),
    {
      minLength: 1,
      maxLength: 5,
    },
  )
  .map((parts) => parts.join(""));

/** Reports whose every string contains characters that need escaping. */
export const hostileReports: fc.Arbitrary<readonly CheckReport[]> = fc.array(
  fc
    .tuple(hostileText, hostileText, hostileText, hostileText, fc.boolean())
    .map(([name, text, output, target, isProblem]) =>
      createHostileReport(name, text, output, target, isProblem),
    ),
  { minLength: 1, maxLength: 2 },
);

function createHostileReport(
  name: string,
  text: string,
  output: string,
  target: string,
  isProblem: boolean,
): CheckReport {
  const { probes, findings, tables, scenarios, notices } = brokenReport;
  const position = { file: target, line: 1, column: 1, endLine: 1, endColumn: 4 };
  return {
    ...brokenReport,
    target,
    probes: probes.map((probe) => ({ ...probe, name, position })),
    findings: findings.map((finding) => ({
      ...finding,
      subject: name,
      message: text,
      advice: output,
      position,
      edits: [{ position, text }],
    })),
    notices: notices.map(() => ({ message: text, position })),
    tables: tables.map(({ rows, role }) => ({
      probe: name,
      role,
      rows: rows.map((row) => ({
        ...row,
        runs: row.runs.map((run) => ({ ...run, variant: text, output })),
      })),
    })),
    scenarios: scenarios.map((scenario) => ({
      ...scenario,
      scenario: text,
      subject: name,
      demands: [{ name: output, holds: false, detail: text }],
      lanes: [{ name, segments: [{ fromMs: 0, toMs: 10, label: output, tone: "bad" as const }] }],
    })),
    problems: isProblem ? [text] : [],
  };
}
