import { type CheckReport, declareLndAdvice, isSkipped } from "@leaderlab/check-model";
import { proxyFormats } from "@leaderlab/check-proxies";
import { is } from "@leaderlab/options";
import { pluralize } from "@leaderlab/text";
import { formatGithub } from "./github.ts";
import { formatHtml } from "./html.ts";
import { formatJson } from "./json.ts";
import { formatJunit } from "./junit.ts";
import { withoutLogCommands } from "./log-commands.ts";
import { formatMarkdown } from "./markdown.ts";
import { maskSources } from "./mask-sources.ts";
import type { ReportContext, ReportFormat } from "./report-format.ts";
import { formatSarif } from "./sarif.ts";
import { formatTerminal } from "./table.ts";
import { formatTap } from "./tap.ts";

const formats = {
  table: formatTerminal,
  json: formatJson,
  junit: formatJunit,
  tap: formatTap,
  github: formatGithub,
  sarif: formatSarif,
  markdown: formatMarkdown,
  html: formatHtml,
} as const satisfies { readonly [name: string]: ReportFormat };

/** The name of a report format. */
export type ReportFormatName = keyof typeof formats;

/** The names of all report formats, as `--format` takes them. */
export const reportFormats = Object.keys(formats) as readonly ReportFormatName[];

/** The formats that mention files unrelated to lnd. The others omit them. */
const formatsListingUnrelated: ReadonlySet<ReportFormatName> = new Set(["table", "json", "sarif"]);

/**
 * Formats reports as text. Secrets in source excerpts are masked.
 *
 * @example
 * process.stdout.write(formatReports([report], "junit"));
 */
export function formatReports(
  reports: readonly CheckReport[],
  format: ReportFormatName,
  context: Partial<ReportContext> = {},
): string {
  is.list(is.object, "[report]")(reports, "formatReports: the reports");
  is.oneOf(reportFormats)(format, "formatReports: the format");
  const { version = "0", hasColor = false, sourceOf = () => undefined } = context;
  const listed = formatsListingUnrelated.has(format)
    ? reports
    : reports.filter((report) => report.isUnrelated !== true);
  const reportsToFormat = reports.every(isSkipped)
    ? [...listed, createNothingCheckedReport(reports)]
    : listed;
  const maskedContext = { ...context, version, hasColor, sourceOf: maskSources(sourceOf, reports) };
  const text = formats[format](reportsToFormat, maskedContext);
  return withoutLogCommands(text, format);
}

/** Creates an inconclusive report, so that every format shows an error when nothing was checked. */
function createNothingCheckedReport(skipped: readonly CheckReport[]): CheckReport {
  const { target = "no files", contract = "serving" } = skipped[0] ?? {};
  return {
    target: skipped.length > 1 ? pluralize(skipped.length, "file") : target,
    contract,
    probes: [],
    findings: [],
    notices: skipped.length === 1 ? (skipped[0]?.notices ?? []) : [],
    tables: [],
    scenarios: [],
    problems: [`found no lnd probe, proxy or configuration; ${adviseOnSkipped(skipped)}`],
    isUnjudged: true,
  };
}

function adviseOnSkipped(skipped: readonly CheckReport[]): string {
  if (skipped.some(({ isEmpty, evidence }) => isEmpty && evidence?.kind === "script"))
    return "if a script is a probe, pass that file and its role with --role";
  return skipped.some(({ evidence }) => (evidence?.kind ?? "") in proxyFormats)
    ? `if a proxy's backend is lnd, ${declareLndAdvice}`
    : "pass the files that deploy lnd, or name their format with --kind";
}
