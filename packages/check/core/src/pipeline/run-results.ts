import { getProxyId, type RuleInputGroup } from "@leaderlab/check-lint";
import type { CheckReport, Position } from "@leaderlab/check-model";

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

/** Says why the proxy whose configuration starts there was not run, and what to do about that. */
export function skipProxy(start: Pick<Position, "file">, reason: string): RunResults {
  return { ...emptyResult, notices: [{ message: reason, proxy: getProxyId(start) }] };
}
