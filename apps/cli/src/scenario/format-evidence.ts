import type { ScenarioEvidence } from "@leaderlab/experiments";
import { pluralize } from "@leaderlab/text";
import { formatFaultEvidence, formatInvariantEvidence } from "../terminal/verdict-text.ts";

/** Summarizes what one or more runs of a scenario exercised, as one line. */
export function formatEvidence(runs: readonly ScenarioEvidence[]): string {
  const total = (field: Exclude<keyof ScenarioEvidence, "invariantChecks">) =>
    runs.reduce((sum, run) => sum + run[field], 0);
  const checks = Object.assign({}, ...runs.map(({ invariantChecks }) => invariantChecks));
  const parts = [
    pluralize(total("steps"), "step"),
    formatFaultEvidence(total("faults"), total("effectiveFaults")),
    pluralize(total("elections"), "election"),
    pluralize(total("failovers"), "failover"),
    ...(total("etcdResponses") > 0 ? [pluralize(total("etcdResponses"), "etcd response")] : []),
    formatInvariantEvidence(checks),
  ];
  return `Exercised: ${parts.join("; ")}.`;
}

/** Formats what the real lnd would have done differently, one line each. */
export function formatNotSimulated(messages: readonly string[]): readonly string[] {
  return messages.map((message) => `Not simulated: ${message}`);
}
