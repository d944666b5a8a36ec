export { type ReportFormatName, reportFormats } from "./format-reports.ts";
