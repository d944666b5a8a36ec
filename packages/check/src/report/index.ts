export { conclusionOf, exitCodes, overallOutcome, shortConclusionOf } from "./conclusion.ts";
export { formatReports, type ReportFormatName, reportFormats } from "./format-reports.ts";
export { jsonSchemaVersion } from "./json.ts";
export { logLines } from "./log-commands.ts";
export { casesOf, type ReportCase } from "./report-case.ts";
export type { ReportContext, ReportFormat } from "./report-format.ts";
