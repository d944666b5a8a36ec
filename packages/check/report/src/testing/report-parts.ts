import { onLine } from "@leaderlab/check-lint/testing";
import type { CheckReport, Finding, ProbeRun } from "@leaderlab/check-model";

export const reportOf = (parts: Partial<CheckReport>): CheckReport => ({
  ...{ target: "a.yaml", contract: "serving", probes: [], findings: [], notices: [] },
  ...{ tables: [], scenarios: [], problems: [], ...parts },
});
export const placeless: Finding = {
  rule: "PROBE001",
  severity: "error",
  message: "M",
  subject: "S",
  advice: "A",
};
export const finding: Finding = { ...placeless, position: onLine(1, 5, 8) };
export const passed: ProbeRun = {
  variant: "",
  outcome: "success",
  exitCode: 0,
  durationMs: 2,
  output: "",
};
export const late: ProbeRun = {
  variant: "dash",
  outcome: "timeout",
  exitCode: null,
  durationMs: 1500,
  output: "O",
};
