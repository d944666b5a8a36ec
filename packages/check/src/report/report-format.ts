import type { CheckReport } from "../model/check-report.ts";

/** What a format needs besides the reports. */
export interface ReportContext {
  /** leaderlab's version. */
  readonly version: string;
  /** Whether the output is a terminal with colours; only `table` uses it. */
  readonly hasColor: boolean;
  /** The text of a checked file, by the name used in positions, for excerpts; undefined where it is not known. */
  sourceOf(file: string): string | undefined;
}

/** Formats reports, one for each thing that was checked, as text that ends with a line feed. A pure function. */
export type ReportFormat = (reports: readonly CheckReport[], context: ReportContext) => string;
