/** What `leaderlab check` needs. The lab is only loaded when something is run. */

export * from "./check/index.ts";
export type { SourceText } from "./files/source-text.ts";
export { isKubernetesVersion } from "./play/kubernetes/kubernetes-version.ts";
export type { CheckReport } from "./report/check-report.ts";
export {
  conclusionOf,
  exitCodes,
  formatReports,
  logLines,
  overallOutcome,
} from "./report/index.ts";
