export type { Unmended } from "@leaderlab/check/deprecated";
export {
  type Finding,
  type FixedFile,
  fileKinds,
  fixFile,
  type LintedFile,
  type LintFileSettings,
  type LintSettings,
  lintFile,
  maxSourceBytes,
  type Position,
  SourceError,
  type SourceText,
  sourceOf,
  tooLarge,
  type Unfixed,
  visibleText,
} from "@leaderlab/check/lint";
