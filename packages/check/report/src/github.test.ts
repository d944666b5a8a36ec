import assert from "node:assert/strict";
import { test } from "node:test";
import { onLine } from "@leaderlab/check-lint/testing";
import type { CheckReport, Finding, ScenarioVerdict, TruthTable } from "@leaderlab/check-model";
import { formatReports } from "./format-reports.ts";

function annotate(...parts: readonly Partial<CheckReport>[]): readonly string[] {
  const reports = parts.map(
    (part): CheckReport => ({
      ...{ target: "a.yaml", contract: "serving", probes: [], findings: [], notices: [] },
      ...{ tables: [], scenarios: [], problems: [], ...part },
    }),
  );
  return formatReports(reports, "github").match(/^::.*/gm) ?? [];
}

const container = "StatefulSet lnd, container lnd";
const finding: Finding = {
  ...{ rule: "PROBE002", severity: "error", message: "M", advice: "A" },
  ...{ subject: `${container}, readinessProbe`, position: onLine(1) },
};
const wrongTable = (probe: string): TruthTable => ({
  probe,
  role: "readiness",
  rows: (["WAITING_TO_START", "LOCKED"] as const).map((state) => ({
    state,
    verdict: "yes",
    expected: "no",
    runs: [],
  })),
});
const failed = (subject: string, scenario = "kill"): ScenarioVerdict => ({
  ...{ scenario, subject, holds: false, demands: [], lanes: [] },
  measures: [{ name: "more than one ready", value: 9000, unit: "ms", limit: 0 }],
});

test("a finding's annotation stands for the states and scenarios that it breaks", () => {
  const scenarios = [failed(container), failed("StatefulSet other, StatefulSet lnd")];
  const lines = annotate({ findings: [finding], tables: [wrongTable(finding.subject)], scenarios });
  assert.equal(lines.length, 1, lines.join("\n"));
  assert.match(lines.join(), /%0AEffect: ready in WAITING_TO_START and LOCKED; several nodes/);
});

test("each subject whose failures no finding explains gets one annotation", () => {
  const tables = [wrongTable("Pod b, container lnd, readinessProbe")];
  const scenarios = [failed("Pod c"), failed("Pod c", "partition"), failed("Pod c", "SIGSTOP")];
  assert.deepEqual(
    annotate({ findings: [finding], tables, scenarios }).map((line) => line.split("::")[2]),
    [
      "error: M%0AA",
      "ready in WAITING_TO_START, expected not ready (contract: serving); exit code – (and 1 more failure)",
      "more than one ready: 9 s, at most 0 ms (and 2 more failures)",
    ],
  );
});

test("a warning does not stand for a failed scenario", () => {
  const findings = [{ ...finding, severity: "warning" } as const];
  const lines = annotate({ findings, scenarios: [failed(container)] });
  assert.deepEqual(lines.join("\n").match(/^::\w+/gm), ["::warning", "::error"]);
});

test("a finding is annotated once, also if it breaks or appears in another report", () => {
  const demands = [{ name: "N", holds: false, detail: "D", rule: finding.rule }];
  const scenarios = [{ ...failed("Pod c"), demands }];
  assert.equal(annotate({ findings: [finding] }, { scenarios }).length, 1);
  assert.equal(annotate({ findings: [finding] }, { findings: [finding] }).length, 1);
});
