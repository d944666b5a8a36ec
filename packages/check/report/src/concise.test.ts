import assert from "node:assert/strict";
import { test } from "node:test";
import { onLine } from "@leaderlab/check-lint/testing";
import {
  type CheckReport,
  type Finding,
  outageMeasure,
  type ScenarioVerdict,
} from "@leaderlab/check-model";
import { formatReports } from "./format-reports.ts";
import { formatMeasure } from "./report-case.ts";
import type { ReportContext } from "./report-format.ts";

function render(parts: Partial<CheckReport>, context: Partial<ReportContext> = {}): string {
  const report: CheckReport = {
    ...{ target: "a.yaml", contract: "serving", probes: [], findings: [], notices: [] },
    ...{ tables: [], scenarios: [], problems: [], ...parts },
  };
  return formatReports([report], "table", { isConcise: true, ...context });
}

const overlap = (scenario: string, readyMs: number, ownMs: number): ScenarioVerdict => ({
  ...{ scenario, subject: "S", holds: true, demands: [], lanes: [] },
  measures: [
    { name: "more than one ready", value: readyMs, unit: "ms", limit: ownMs + 30_000 },
    { name: "lnd's own: two to send to", value: ownMs, unit: "ms" },
  ],
});
const finding: Finding = {
  rule: "PROBE001",
  severity: "error",
  message: "M",
  subject: "S",
  advice: "",
};

test("a pass ends in one line that fits a terminal, however much it has to say", () => {
  const scenarios = [overlap("kill", 0, 0)];
  const answers = [{ question: "failover", holds: false, detail: "D" }] as const;
  const concerns = {
    findings: [{ ...finding, severity: "warning" } as const],
    survivals: [{ subject: "S", answers }],
  };
  const excused = { contract: "leader", silenced: [finding] } as const;
  for (const parts of [{}, concerns, excused, { ...concerns, ...excused }]) {
    for (const context of [{}, { isBrief: true }, { isConcise: false }, { width: 80 }]) {
      const text = render({ scenarios, ...parts }, context);
      assert.match(text, /\n[✓!] No .{1,75}\n$/);
      assert.match(text.replace(/\s+/g, " "), /1 scenario\b/);
    }
  }
});

test("a pass counts what it has not checked, and the full report lists it", () => {
  const links = [{ kind: "unlock", status: "unknown", text: "T" }] as const;
  const parts = { routes: [{ subject: "S", links }], notices: [{ message: "N" }] };
  assert.match(render({}), /^Not checked: 4 items\. .*--verbose\.\n\n✓/m);
  assert.match(render(parts), /^Not checked: 16 items\./m);
  for (const item of [/real images/, /channel backups/, /wallet gets unlocked/]) {
    assert.doesNotMatch(render(parts), item);
    assert.match(render(parts, { isConcise: false }), item);
  }
});

test("a time from one run is rounded up, and says so", () => {
  for (const [ms, text] of [
    [0, "0 ms"],
    [300, "about 1 s"],
    [6600, "about 10 s"],
    [35_800, "about 40 s"],
    [60_000, "about 1 min"],
    [134_000, "about 2 min 30 s"],
  ] as const)
    assert.equal(
      formatMeasure({ name: outageMeasure, value: ms, unit: "ms" }),
      `no node for clients: ${text} (one run)`,
    );
});

test("an effect is left out if the finding records it, whatever its message says", () => {
  const rows = [{ state: "LOCKED", verdict: "yes", expected: "no", runs: [] }] as const;
  const tables = [{ probe: "S", role: "readiness", rows }] as const;
  assert.match(render({ tables, findings: [{ ...finding, message: "UNLOCKED" }] }), /effect:/);
  assert.doesNotMatch(render({ tables, findings: [{ ...finding, states: ["LOCKED"] }] }), /effect/);
  const demand = { id: "recovers", name: "N", holds: false, detail: "M" } as const;
  const demands = [{ ...demand, rule: finding.rule }];
  const scenarios = [{ ...overlap("kill", 0, 0), holds: false, demands }];
  assert.match(render({ scenarios, findings: [finding] }), /effect: M \(kill\)/);
  const findings = [{ ...finding, message: "reworded", requirement: demand.id }];
  assert.doesNotMatch(render({ scenarios, findings }), /effect/);
});

test("an overlap is blamed on lnd only if lnd had split brain, and not after a failure", () => {
  const lag = overlap("SIGSTOP", 20_000, 0);
  assert.match(render({ scenarios: [lag] }), /20 s \(SIGSTOP\), within the probe's/);
  const split = (holds: boolean) =>
    render({ scenarios: [lag, { ...overlap("partition", 9000, 7000), holds }] });
  assert.match(split(true), /split brain.* about 10 s \(partition\)/);
  assert.doesNotMatch(split(false), /split brain/);
  for (const readyMs of [0, 40_000])
    assert.doesNotMatch(
      render({ scenarios: [overlap("kill", readyMs, 0)] }),
      /were ready|split brain lasted/,
    );
});

test("a scenario's table appears only if no finding explains the failure", () => {
  const demands = [
    { id: "pods-start", name: "N", holds: false, detail: "M", rule: finding.rule },
  ] as const;
  const scenarios = [{ ...overlap("kill", 0, 0), holds: false, demands }];
  assert.match(render({ scenarios }), /over time\n {2}✗ kill: M/);
  assert.doesNotMatch(render({ scenarios, findings: [finding] }), /over time|kill/);
});

test("a failure that no finding accounts for gets one line, with its worst value", () => {
  const scenarios = [overlap("kill", 40_000, 0), overlap("stop", 50_000, 0)].map((item) => ({
    ...item,
    holds: false,
  }));
  assert.deepEqual(render({ scenarios, findings: [finding] }).match(/.*ready.*/g), [
    "Also seen in S: several nodes ready for 50 s (stop)",
  ]);
});

test("a probe that fails on a serving node shows its output", () => {
  const runs = [
    { variant: "", outcome: "failure", exitCode: 60, durationMs: 0, output: "curl: (60) SSL" },
  ] as const;
  const rows = [{ state: "SERVER_ACTIVE", verdict: "no", expected: "yes", runs }] as const;
  const text = render({ findings: [finding], tables: [{ probe: "S", role: "readiness", rows }] });
  assert.match(text, /^ {2}effect: not ready in SERVER_ACTIVE, .*curl: \(60\) SSL/m);
});

test("errors come first, and a mistake that several places share is explained once", () => {
  const at = (line: number): Finding => ({ ...finding, advice: "A", position: onLine(line) });
  const findings: Finding[] = [
    { ...at(1), severity: "warning", rule: "ROUTE006" },
    ...[2, 3, 4].map(at),
    { ...at(5), message: "N" },
  ];
  assert.deepEqual(render({ findings }).match(/^(a\.yaml| {2}also).*/gm), [
    "a.yaml:2:1: error PROBE001: M",
    "  also at a.yaml:3:1, a.yaml:4:1",
    "a.yaml:5:1: error PROBE001: N",
    "a.yaml:1:1: warning ROUTE006: M",
  ]);
});

test("a note takes one line in a pass, and is only counted in a failure", () => {
  const note: Finding = { ...finding, severity: "note", rule: "PROBE012", advice: "A" };
  assert.match(render({ findings: [note] }), /^S: note PROBE012: M\n\nNot checked: .*--verbose/);
  const failure = render({ findings: [note, finding] });
  assert.doesNotMatch(failure, /PROBE012/);
  assert.match(failure, /For 1 note and the full report, pass --verbose/);
  assert.match(
    render({ findings: [note, finding] }, { isConcise: false }),
    /PROBE012: M\n {2}do: A/,
  );
});

test("failing rows have a time only if they took any, and claim no scenarios", () => {
  const renderRow = (durationMs: number, isConcise = true) => {
    const runs = [
      { variant: "", outcome: "success", exitCode: 0, durationMs, output: "" },
    ] as const;
    const rows = [{ state: "LOCKED", verdict: "yes", expected: "no", runs }] as const;
    return render({ tables: [{ probe: "P", role: "readiness", rows }] }, { isConcise });
  };
  assert.doesNotMatch(renderRow(0), /time|0 ms|Scenarios/);
  assert.match(renderRow(2000), /time\n.* 2 s/);
  assert.match(renderRow(0, false), /time\n.* 0 ms/);
});

test("a finding names its subject unless its position already does", () => {
  const position = onLine(1, 1, 2);
  assert.match(render({ findings: [{ ...finding, position }] }), /^ {2}in S$/m);
  const findings = [{ ...finding, position, subject: position.file }];
  assert.doesNotMatch(render({ findings }), /^ {2}in /m);
});
