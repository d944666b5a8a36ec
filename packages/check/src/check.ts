/** The entry point for `leaderlab check`. Code that starts nodes is loaded only when it is needed. */

export * from "./check/index.ts";
export { findChartPart } from "./check/project/chart-files.ts";
export { checkLoaded } from "./check/project/check-paths.ts";
export { expandPath } from "./check/project/expand-path.ts";
export { describeEmptyInput, loadPaths } from "./check/project/load-paths.ts";
export { type ConfiguredNode, readConfiguredNodes } from "./check/project/read-configured-nodes.ts";
export { createSiblingLister, createSiblingReader } from "./check/project/sibling-reader.ts";
export { readRestApi } from "./check/rest-api.ts";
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
  shortConclusionOf,
} from "./report/index.ts";
