import { type CheckReport, severalReadyMeasure, splitBrainMeasure } from "../model/check-report.ts";
import { formatDuration, formatList } from "../model/format.ts";
import { isWithinLimit } from "./report-case.ts";
import { visibleText } from "./visible-text.ts";

/** Summarizes the roles and scenarios that ran, for reports that omit the passing rows. */
export function describeCoverage(reports: readonly CheckReport[]): readonly string[] {
  // A cluster's report already lists the disruptions that were simulated.
  const others = reports.filter(({ survivals = [] }) => survivals.length === 0);
  const roles = reports.flatMap(({ tables }) => tables.map(({ role }) => role));
  const scenarios = others.flatMap((report) => report.scenarios);
  const names = [...new Set(scenarios.map(({ scenario }) => visibleText(scenario)))];
  const sentences = [
    ...(roles.length > 0
      ? [
          `Run as ${formatList(roles)} on simulated nodes, under the ${reports[0]?.contract} contract.`,
        ]
      : []),
    ...(names.length > 0 ? [`Scenarios: ${names.join("; ")}.`] : []),
  ];
  return sentences.length === 0 ? [] : [sentences.join(" ")];
}

/**
 * Reports the longest split brain or, without one, the longest time with several ready nodes that
 * was within its limit. Neither fails a check, so no failing row would show it.
 */
export function describeOverlap(reports: readonly CheckReport[]): readonly string[] {
  const longestFirst = reports
    .flatMap(({ scenarios }) => scenarios)
    .flatMap(({ scenario, hasWatchdog, measures }) =>
      measures.map((measure) => ({ scenario, hasWatchdog, ...measure })),
    )
    .filter((measure) => measure.value > 0 && isWithinLimit(measure))
    .toSorted((a, b) => b.value - a.value);
  const splitBrain = longestFirst.find(({ name }) => name === splitBrainMeasure);
  const longest = splitBrain ?? longestFirst.find(({ name }) => name === severalReadyMeasure);
  if (longest === undefined) return [];
  const duration = `${formatDuration(longest.value)} (${visibleText(longest.scenario)})`;
  return [
    splitBrain === undefined
      ? `Several nodes were ready for ${duration}, within the probe's normal lag.`
      : `In a run with ${longest.hasWatchdog ? "the" : "no"} watchdog, split brain lasted ${duration}. The probe is not at fault: see leaderlab timing.`,
  ];
}
