/** The entry point for `leaderlab check`. Code that starts nodes is loaded only when it is needed. */

export { checkCommand, commandFile } from "./check/check-command.ts";
export type { CheckSettings, RunningProxySettings } from "./check/check-settings.ts";
export { checkUrl } from "./check/check-url.ts";
export { findChartPart } from "./check/project/chart-files.ts";
export { checkLoaded } from "./check/project/check-paths.ts";
export { expandPath } from "./check/project/expand-path.ts";
export { describeEmptyInput, loadPaths } from "./check/project/load-paths.ts";
export type { ConfiguredNode } from "./check/project/read-configured-nodes.ts";
export type { HelmOptions } from "./check/project/render-job.ts";
export { createSiblingLister, createSiblingReader } from "./check/project/sibling-reader.ts";
export { readRestApi } from "./check/rest-api.ts";
export { isRoleUnused } from "./check/role-notice.ts";
export { type CheckReport, isSkipped } from "./model/check-report.ts";
export { isKubernetesVersion } from "./model/cluster/kubernetes-version.ts";
export { conclusionOf, exitCodes, overallOutcome, shortConclusionOf } from "./report/conclusion.ts";
export { formatReports } from "./report/format-reports.ts";
export { logLines } from "./report/log-commands.ts";
