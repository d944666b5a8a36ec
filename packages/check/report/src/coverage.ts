import { type CheckReport, formatList } from "@leaderlab/check-model";
import { summarizeTraffic } from "./traffic.ts";

/** Summarizes the roles and the traffic that ran, for reports that omit the passing rows. */
export function describeCoverage(reports: readonly CheckReport[]): readonly string[] {
  const roles = reports.flatMap(({ tables }) => tables.map(({ role }) => role));
  const runs = `Run as ${formatList(roles)} on simulated nodes, under the ${reports[0]?.contract} contract.`;
  return [
    ...(roles.length > 0 ? [runs] : []),
    ...summarizeTraffic(reports.flatMap(({ scenarios }) => scenarios)),
  ];
}
