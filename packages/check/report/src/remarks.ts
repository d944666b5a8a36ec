import {
  type CheckReport,
  formatSample,
  type Route,
  severalReadyMeasure,
  splitBrainMeasure,
} from "@leaderlab/check-model";
import { visibleText } from "@leaderlab/text";
import { overallOutcome } from "./conclusion.ts";
import { isWithinLimit } from "./report-case.ts";
import { describeClusterRequirements } from "./unchecked.ts";

const newNodeRemark =
  "The failover times are rounded up from one run each, for a new node with no graph. For a failover's upper bound, see leaderlab timing.";

/**
 * Lists the remarks that the text, Markdown and HTML reports print after their findings. A failed
 * check gets none, so that they do not distract from its cause. `isConcise` leaves out the list of
 * what a cluster needs besides.
 */
export function listRemarks(reports: readonly CheckReport[], isConcise = false): readonly string[] {
  if (overallOutcome(reports) === "broken") return [];
  const routes = reports.flatMap((report) => report.routes ?? []);
  const hasTimes = reports.some(({ survivals = [] }) => survivals.length > 0);
  return [
    ...describeOverlap(reports),
    ...(hasTimes ? [newNodeRemark] : []),
    ...describeTakeovers(routes),
    ...(isConcise ? [] : describeClusterRequirements(reports)),
  ];
}

/** Says how each cluster's tables affect its takeover. Names the clusters only if they differ in that. */
function describeTakeovers(routes: readonly Route[]): readonly string[] {
  const caveats = [...new Set(routes.flatMap(({ takeover }) => takeover?.caveat ?? []))];
  if (caveats.length < 2) return caveats;
  return caveats.map((caveat) => {
    const affected = routes.filter(({ takeover }) => takeover?.caveat === caveat);
    return `For ${affected.map(nameCluster).join(", and ")}: ${caveat}`;
  });
}

/** Adds the file, because clusters in different namespaces or projects often have the same name. */
function nameCluster({ subject, links }: Route): string {
  const file = links.find(({ kind }) => kind === "election")?.position?.file;
  return visibleText(file === undefined ? subject : `${subject} in ${file}`);
}

/**
 * Reports the longest split brain or, without one, the longest time with several ready nodes that
 * was within its limit. Neither fails a check, so no failing row would show it.
 */
function describeOverlap(reports: readonly CheckReport[]): readonly string[] {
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
  const duration = `${formatSample(longest.value)} (${visibleText(longest.scenario)})`;
  return [
    splitBrain === undefined
      ? `In a run, several nodes were ready for ${duration}, within the probe's normal lag.`
      : `In a run with ${longest.hasWatchdog ? "the" : "no"} watchdog, split brain lasted ${duration}. The probe is not at fault: see leaderlab timing.`,
  ];
}
