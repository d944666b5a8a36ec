import { type CheckReport, severalReadyMeasure } from "../model/check-report.ts";
import { formatDuration, formatList } from "../model/format.ts";
import { visibleText } from "./visible-text.ts";

/** Says what a check ran, in place of the rows that passed. */
export function describeCoverage(report: CheckReport): readonly string[] {
  const { tables, scenarios, contract, survivals = [] } = report;
  // The answers about what a cluster survives already say so.
  if (survivals.length > 0) return [];
  const roles = [...new Set(tables.map(({ role }) => role))];
  const names = [...new Set(scenarios.map(({ scenario }) => visibleText(scenario)))];
  return [
    ...(roles.length > 0
      ? [`Run as ${formatList(roles)} against simulated nodes, with --contract ${contract}.`]
      : []),
    ...(names.length > 0 ? [`Scenarios: ${names.join("; ")}.`] : []),
  ];
}

/** Reports the longest time with several ready nodes in a scenario that passed, so that a pass does not hide split brain. */
export function describeOverlap(reports: readonly CheckReport[]): readonly string[] {
  const [longest] = reports
    .flatMap(({ scenarios }) => scenarios.filter(({ holds }) => holds))
    .flatMap(({ scenario, measures }) => measures.map((measure) => ({ scenario, ...measure })))
    .filter(({ name, value }) => name === severalReadyMeasure && value > 0)
    .toSorted((a, b) => b.value - a.value);
  if (longest === undefined) return [];
  return [
    `Two or more nodes were ready for ${formatDuration(longest.value)} (${visibleText(longest.scenario)}): see leaderlab timing.`,
  ];
}

/** Points to `--verbose`, if it has more to show. */
export function suggestVerbose(reports: readonly CheckReport[]): readonly string[] {
  return reports.some(
    ({ tables, scenarios, notices }) => tables.length + scenarios.length + notices.length > 0,
  )
    ? ["For the full report, pass --verbose."]
    : [];
}
