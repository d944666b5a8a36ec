/**
 * `leaderlab/contract/lint`: lints and fixes files without running anything on this machine.
 *
 * @example
 * const { findings } = await judgeFile({ file: "probe.sh", text }, { contract: "serving" });
 *
 * @module
 */

export { type FixedFile, proposeFixes, type Unfixed } from "./check/fix/fix-file.ts";
export { judgeFile } from "./check/judge-file.ts";
export type { LintedFile, LintFileSettings } from "./check/linted-file.ts";
export { explainEncoding } from "./formats/explain-encoding.ts";
export { fileKinds } from "./formats/file-kinds.ts";
export type { ProbeVerdict } from "./harness/scripts/script-verdict.ts";
export {
  breaks,
  type CheckContract,
  type CheckEvidence,
  type CheckOutcome,
  type CheckReport,
  outcomeOf,
  type ScenarioVerdict,
  type StateVerdict,
  type Survival,
  type TruthTable,
} from "./model/check-report.ts";
export type { Probe, ProbedContainer, ProbeRole } from "./model/deployment/probe.ts";
export {
  type Linted,
  type LintSettings,
  type Shell,
  shells,
  type Unjudged,
} from "./model/file-kind.ts";
export { isBlank } from "./model/files/is-blank.ts";
export { SourceError } from "./model/files/source-error.ts";
export { maxSourceBytes, tooLarge } from "./model/files/source-limit.ts";
export { sourceOf } from "./model/files/source-of.ts";
export { restoreBom, type SourceText } from "./model/files/source-text.ts";
export type { Edit, Finding, Notice, Position } from "./model/finding.ts";
export { type HeldState, heldStates } from "./model/held-state.ts";
