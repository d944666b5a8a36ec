/**
 * Lints and fixes files without running anything on this machine.
 *
 * @example
 * const { findings } = await judgeFile({ file: "probe.sh", text }, { contract: "serving" });
 *
 * @module
 */

export { judgeFile, proposeFixes } from "@leaderlab/check-core/lint";

// The types of their arguments and results.

export type {
  CheckContract,
  CheckEvidence,
  Edit,
  Finding,
  FixedFile,
  Linted,
  LintedFile,
  LintFileSettings,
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
  Unfixed,
  Unjudged,
} from "@leaderlab/check-core/lint";
export type { TrafficContract } from "@leaderlab/lnd-timing";
