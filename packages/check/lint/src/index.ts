export { type AnalyzedFile, analyzeFile } from "./analysis/analyze-file.ts";
export {
  type CheckOptions,
  type CheckSettings,
  checkSettingTable,
  getContract,
  type RunningProxySettings,
  readSettings,
  validateSettings,
  validateSource,
} from "./analysis/check-settings.ts";
export {
  findIncludedSources,
  toRunnableSource,
  withIncludedText,
} from "./analysis/included-sources.ts";
export { judgeFile } from "./analysis/judge-file.ts";
export { toOuterFile } from "./analysis/lint-embedded.ts";
export type { FileResults, LintedFile, LintFileSettings } from "./analysis/linted-file.ts";
export { getVocabulary, redactMessage } from "./analysis/redact-message.ts";
export { readIgnoreComments } from "./analysis/silence/ignore-comments.ts";
export { silenceFindings } from "./analysis/silence/silence-findings.ts";
export { type DraftReport, Silencer } from "./analysis/silence/silencer.ts";
export { listSkippedProbes } from "./analysis/skipped-probes.ts";
export { getProxyId } from "./analysis/unrun-proxies.ts";
export { withEvidence } from "./analysis/with-evidence.ts";
export { applyEdits } from "./fix/apply-edits.ts";
export { hasSameRuleAndSubject } from "./fix/create-linter.ts";
export { type FixedFile, proposeFixes, type Unfixed } from "./fix/fix-file.ts";
export { proposeProbeRewrites } from "./fix/rewrites.ts";
export { explainProxyScenarios } from "./results/explain-proxy-scenarios.ts";
export { explainRuns } from "./results/explain-runs.ts";
export { withdrawGuessedFailures } from "./results/guessed-backends.ts";
export { nearRules, ruleIdOf } from "./rules/near-rules.ts";
export { needsFix } from "./rules/needs-fix.ts";
export { checkDurations, sleepsTooLong } from "./rules/probe/sleeps-too-long.ts";
export { explainsRequirement, isError, type NamedMatch, type Violation } from "./rules/rule.ts";
export type { RuleInput, RuleInputGroup } from "./rules/rule-inputs.ts";
export { ruleLines } from "./rules/rule-lines.ts";
export { ruleTable } from "./rules/rule-table.ts";
export { rulesById } from "./rules/rules-by-id.ts";
export { runRules } from "./rules/run-rules.ts";
export { toFinding } from "./rules/to-finding.ts";
