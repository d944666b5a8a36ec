export { conclusionOf, exitCodes, overallOutcome, shortConclusionOf } from "./conclusion.ts";
export { formatReports, type ReportFormatName, reportFormats } from "./format-reports.ts";
export { logLines } from "./log-commands.ts";
export { casesOf, type ReportCase } from "./report-case.ts";
export type { ReportContext } from "./report-format.ts";
export { formatRoute } from "./route-text.ts";
export { shortText } from "./short-text.ts";
export { describeTraffic } from "./traffic.ts";
