/**
 * Lints and fixes files without running anything on this machine.
 *
 * @example
 * const { findings } = await judgeFile({ file: "probe.sh", text }, { contract: "serving" });
 *
 * @module
 */

export { judgeFile, proposeFixes } from "@leaderlab/check-lint";

// The types of their arguments and results.

export type { FixedFile, LintedFile, LintFileSettings, Unfixed } from "@leaderlab/check-lint";
export type {
  CheckContract,
  CheckEvidence,
  Edit,
  Finding,
  Linted,
  LintSettings,
  Notice,
  Position,
  Probe,
  ProbedContainer,
  ProbeRole,
  ScenarioVerdict,
  Shell,
  SourceText,
  Survival,
  TruthTable,
  Unjudged,
} from "@leaderlab/check-model";
export type { TrafficContract } from "@leaderlab/lnd-timing";
