import type { ScenarioEvidence } from "@leaderlab/cluster";
import {
  formatCount,
  formatFaultEvidence,
  formatInvariantEvidence,
} from "../terminal/verdict-text.ts";

/** Summarizes what one or more runs of a scenario exercised, as one line. */
export function formatEvidence(runs: readonly ScenarioEvidence[]): string {
  const total = (field: Exclude<keyof ScenarioEvidence, "invariantChecks">) =>
    runs.reduce((sum, run) => sum + run[field], 0);
  const checks = Object.assign({}, ...runs.map(({ invariantChecks }) => invariantChecks));
  const parts = [
    formatCount(total("steps"), "step"),
    formatFaultEvidence(total("faults"), total("effectiveFaults")),
    formatCount(total("elections"), "election"),
    formatCount(total("failovers"), "failover"),
    ...(total("etcdResponses") > 0 ? [formatCount(total("etcdResponses"), "etcd response")] : []),
    formatInvariantEvidence(checks),
  ];
  return `Exercised: ${parts.join("; ")}.`;
}
