/**
 * Everything that `leaderlab/contract` exports: checks, contracts, rules and report formats.
 *
 * @example
 * const probe = { command: "timeout 1 lncli state | grep -q SERVER_ACTIVE" };
 * for (const { name, run } of probeContract({ lncli }).cases) test(name, (t) => run(probe, t));
 *
 * @module
 */

export { checkCommand } from "./check/check-command.ts";
export type { CheckSettings, RunningProxySettings } from "./check/check-settings.ts";
export { checkUrl } from "./check/check-url.ts";
export { proposeFixes } from "./check/fix/fix-file.ts";
export { judgeFile } from "./check/judge-file.ts";
export { type CheckPathsOptions, checkFile, checkPaths } from "./check/project/check-paths.ts";
export type { HelmOptions } from "./check/project/render-job.ts";
export { type Contract, type ContractCase, ContractError } from "./contracts/contract.ts";
export {
  type ManifestContractOptions,
  type ManifestSubject,
  manifestContract,
} from "./contracts/manifest-contract.ts";
export {
  type ProbeContractOptions,
  type ProbeSubject,
  probeContract,
} from "./contracts/probe-contract.ts";
export {
  type ProxyContractOptions,
  type ProxySubject,
  proxyContract,
} from "./contracts/proxy-contract.ts";
export { probeOverTime } from "./harness/over-time/probe-over-time.ts";
export {
  breaks,
  type CheckContract,
  type CheckEvidence,
  type CheckOutcome,
  type CheckReport,
  type Lane,
  type LaneSegment,
  type Measure,
  outcomeOf,
  type ProbeRun,
  type ScenarioVerdict,
  type StateVerdict,
  type Survival,
  type SurvivalAnswer,
  type TruthTable,
} from "./model/check-report.ts";
export {
  kubernetesTimings,
  type Probe,
  type ProbeAction,
  type ProbeRole,
  type ProbeTimings,
} from "./model/deployment/probe.ts";
export { type Shell, shells } from "./model/file-kind.ts";
export type { SourceText } from "./model/files/source-text.ts";
export type { Edit, Finding, Notice, Position } from "./model/finding.ts";
export { type HeldState, heldStates } from "./model/held-state.ts";
export type { Severity } from "./model/rule.ts";
export type { RuleId } from "./model/rule-id.ts";
export { overallOutcome } from "./report/conclusion.ts";
export { formatReports, type ReportFormatName } from "./report/format-reports.ts";
export { casesOf, type ReportCase } from "./report/report-case.ts";
export type { ReportContext } from "./report/report-format.ts";
export { ruleTable } from "./rules/rule-table.ts";
