/**
 * Contract tests and checks for probes, proxies and manifests.
 *
 * @example
 * const probe = { command: "timeout 4 lncli state | grep -q SERVER_ACTIVE" };
 * const { cases } = probeContract({ lncli, timeoutMs: 5000 });
 * for (const { name, run } of cases) test(name, (t) => run(probe, t));
 *
 * @module
 */

export {
  ContractError,
  checkCommand,
  checkFile,
  checkPaths,
  checkUrl,
  manifestContract,
  probeContract,
  proxyContract,
} from "@leaderlab/check-core";
export { outcomeOf } from "@leaderlab/check-model";
export { casesOf, formatReports } from "@leaderlab/check-report";

// The types of their arguments and results.

export type {
  CheckPathsOptions,
  Contract,
  ContractCase,
  HelmOptions,
  ManifestContractOptions,
  ManifestSubject,
  ProbeContractOptions,
  ProbeSubject,
  ProxyContractOptions,
  ProxySubject,
} from "@leaderlab/check-core";
export type { CheckSettings, RunningProxySettings } from "@leaderlab/check-lint";
export type {
  CheckContract,
  CheckEvidence,
  CheckOutcome,
  CheckReport,
  Edit,
  Finding,
  HeldState,
  Lane,
  LaneSegment,
  Measure,
  Notice,
  Position,
  Probe,
  ProbeAction,
  ProbeRole,
  ProbeRun,
  ProbeTimings,
  RuleId,
  ScenarioVerdict,
  Severity,
  Shell,
  SourceText,
  StateVerdict,
  Survival,
  SurvivalAnswer,
  TruthTable,
} from "@leaderlab/check-model";
export type { ReportCase, ReportContext, ReportFormatName } from "@leaderlab/check-report";
export type { TrafficContract } from "@leaderlab/lnd-timing";
