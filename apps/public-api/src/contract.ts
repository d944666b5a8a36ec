/**
 * Contract tests and checks for probes, proxies and manifests.
 *
 * @example
 * const probe = { command: "timeout 1 lncli state | grep -q SERVER_ACTIVE" };
 * for (const { name, run } of probeContract({ lncli }).cases) test(name, (t) => run(probe, t));
 *
 * @module
 */

export {
  ContractError,
  casesOf,
  checkCommand,
  checkFile,
  checkPaths,
  checkUrl,
  formatReports,
  manifestContract,
  outcomeOf,
  probeContract,
  proxyContract,
} from "@leaderlab/check-core";

// The types of their arguments and results.

export type {
  CheckContract,
  CheckEvidence,
  CheckOutcome,
  CheckPathsOptions,
  CheckReport,
  CheckSettings,
  Contract,
  ContractCase,
  Edit,
  Finding,
  HeldState,
  HelmOptions,
  Lane,
  LaneSegment,
  ManifestContractOptions,
  ManifestSubject,
  Measure,
  Notice,
  Position,
  Probe,
  ProbeAction,
  ProbeContractOptions,
  ProbeRole,
  ProbeRun,
  ProbeSubject,
  ProbeTimings,
  ProxyContractOptions,
  ProxySubject,
  ReportCase,
  ReportContext,
  ReportFormatName,
  RuleId,
  RunningProxySettings,
  ScenarioVerdict,
  Severity,
  Shell,
  SourceText,
  StateVerdict,
  Survival,
  SurvivalAnswer,
  TruthTable,
} from "@leaderlab/check-core";
export type { TrafficContract } from "@leaderlab/lnd-timing";
