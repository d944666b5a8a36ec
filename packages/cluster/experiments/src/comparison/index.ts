/**
 * Compares a real run of a scenario with its prediction, and reads and writes the report. It does
 * not load the cluster, so it also runs in a browser.
 *
 * @example
 * const { verdict, facts } = compareRuns(await predict(scenario), { events, endMs });
 */

export { type ComparedFact, distanceFromRange, earliestTime } from "./compare-fact.ts";
export { compareRuns, type Prediction } from "./compare-runs.ts";
export {
  describeFirstDifference,
  type FactRow,
  formatMoment,
  formatMomentRange,
  isDifferent,
  listFactRows,
  summarizeComparison,
  toleranceNote,
} from "./describe-comparison.ts";
export { formatComparison } from "./format-comparison.ts";
export { type FinishedRun, findPhases, observeRun } from "./observe-run.ts";
export {
  type ComparisonReport,
  isReport,
  type LogLine,
  maxLogLines,
  maxReportBytes,
  parseReport,
  type ReportedRun,
  writeReport,
} from "./report-file.ts";
