export { expectationsOf, expectedOf } from "./deployment/expected-of.ts";
export {
  kubernetesTimings,
  type Probe,
  type ProbeAction,
  type ProbedContainer,
  type ProbeRole,
  type ProbeTimings,
} from "./deployment/probe.ts";
export { shellOf } from "./deployment/read-probe.ts";
export {
  type FileKind,
  type Linted,
  type LintSettings,
  type Shell,
  shells,
  type Unjudged,
} from "./files/file-kind.ts";
export { hasLine } from "./files/has-line.ts";
export { SourceError } from "./files/source-error.ts";
export { maxSourceBytes, tooLarge } from "./files/source-limit.ts";
export { sourceOf } from "./files/source-of.ts";
export { SourcePositions } from "./files/source-positions.ts";
export type { SourceText } from "./files/source-text.ts";
export type { Edit, Finding, Notice, Position } from "./findings/finding.ts";
export { type FixedFile, proposeFixes, type Unfixed } from "./findings/fix/fix-file.ts";
export { judgeFile, type LintedFile, type LintFileSettings } from "./judge-file.ts";
export { duplicateIds } from "./manifests/lnd-conf/lnd-conf-kind.ts";
export { readConf } from "./manifests/lnd-conf/read-conf.ts";
export * from "./report/check-report.ts";
export { visibleText } from "./report/visible-text.ts";
export {
  fileKindOf,
  fileKinds,
  fixFile,
  type LintingFileKind,
  lintFile,
  lndConfKind,
} from "./synchronous.ts";
