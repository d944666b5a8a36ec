import type { CheckReport } from "../model/check-report.ts";

/** The fields of a report that running probes or proxies contributes to. */
export type RunResults = Pick<
  CheckReport,
  "probes" | "findings" | "notices" | "tables" | "scenarios" | "problems" | "isUnjudged"
>;

/** An empty result. */
export const emptyResult: RunResults = {
  probes: [],
  findings: [],
  notices: [],
  tables: [],
  scenarios: [],
  problems: [],
};
