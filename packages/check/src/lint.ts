export { type FixedFile, proposeFixes, type Unfixed } from "./check/fix/fix-file.ts";
export { judgeFile, type LintedFile, type LintFileSettings } from "./check/judge-file.ts";
export type { Unmended } from "./deprecated.ts";
export { duplicateIds } from "./findings/settings/duplicate-ids.ts";
export { readConf } from "./formats/manifests/lnd-conf/read-conf.ts";
export * from "./model/check-report.ts";
export { expectationsOf, expectedOf } from "./model/deployment/expected-of.ts";
export {
  kubernetesTimings,
  type Probe,
  type ProbeAction,
  type ProbedContainer,
  type ProbeRole,
  type ProbeTimings,
} from "./model/deployment/probe.ts";
export { shellOf } from "./model/deployment/read-probe.ts";
export {
  type FileKind,
  type Linted,
  type LintSettings,
  type Shell,
  shells,
  type Unjudged,
} from "./model/file-kind.ts";
export { hasLine } from "./model/files/has-line.ts";
export { SourceError } from "./model/files/source-error.ts";
export { maxSourceBytes, tooLarge } from "./model/files/source-limit.ts";
export { sourceOf } from "./model/files/source-of.ts";
export { SourcePositions } from "./model/files/source-positions.ts";
export type { SourceText } from "./model/files/source-text.ts";
export type { Edit, Finding, Notice, Position } from "./model/finding.ts";
export { visibleText } from "./report/visible-text.ts";
export {
  fileKindOf,
  fileKinds,
  fixFile,
  type LintingFileKind,
  lintFile,
  lndConfKind,
} from "./synchronous.ts";
