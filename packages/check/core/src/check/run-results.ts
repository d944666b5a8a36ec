import type { CheckReport } from "../model/check-report.ts";
import type { RuleInputGroup } from "../rules/rule-inputs.ts";

/** The fields of a report that running probes or proxies contributes to. */
export type RunResults = Pick<
  CheckReport,
  "probes" | "findings" | "notices" | "tables" | "scenarios" | "problems" | "isUnjudged"
> & {
  /** How long the probes took in real shells, for the rules to judge. */
  readonly timings?: RuleInputGroup;
};

export const emptyResult: RunResults = {
  probes: [],
  findings: [],
  notices: [],
  tables: [],
  scenarios: [],
  problems: [],
};
