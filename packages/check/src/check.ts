/**
 * The entry point for `leaderlab check`. Code that starts nodes is loaded only when it is needed.
 */

export * from "./check/index.ts";
export { type CheckReport, isSkipped } from "./model/check-report.ts";
export { isKubernetesVersion } from "./model/cluster/kubernetes-version.ts";
export { isBlank } from "./model/files/is-blank.ts";
export type { SourceText } from "./model/files/source-text.ts";
export {
  conclusionOf,
  exitCodes,
  formatReports,
  logLines,
  overallOutcome,
} from "./report/index.ts";
