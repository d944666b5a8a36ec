import type { CheckReport } from "../model/check-report.ts";

/** What running probes adds to a report. */
export type RunPart = Pick<
  CheckReport,
  "probes" | "findings" | "notices" | "tables" | "scenarios" | "problems" | "isUnjudged"
>;

/** The result of a part without findings. */
export const nothing: RunPart = {
  probes: [],
  findings: [],
  notices: [],
  tables: [],
  scenarios: [],
  problems: [],
};
