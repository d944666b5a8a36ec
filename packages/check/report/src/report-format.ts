import type { CheckReport } from "@leaderlab/check-model";

/** What a format needs besides the reports. */
export interface ReportContext {
  /** leaderlab's version. */
  readonly version: string;
  /** Whether the output is a terminal with colours; only `table` uses it. */
  readonly hasColor: boolean;
  /** Whether `table` prints only findings and one summary, as it does for folders. Default: false. */
  readonly isBrief?: boolean;
  /** @internal Whether `table` leaves the tables and the details of notes to `--verbose`. Default: false. */
  readonly isConcise?: boolean;
  /** @internal The number of columns that `table` should fit in. Default: lines are not wrapped. */
  readonly width?: number | undefined;
  /** Returns the text of a checked file for excerpts, or undefined if it is unavailable. */
  sourceOf(file: string): string | undefined;
}

/** A pure function that formats reports, one per target, as text that ends with a newline. */
export type ReportFormat = (reports: readonly CheckReport[], context: ReportContext) => string;
