import type { CheckReport } from "../model/check-report.ts";
import { formatList } from "../model/format.ts";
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
