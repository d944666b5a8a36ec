import { readFileSync } from "node:fs";
import { parseDuration } from "@leaderlab/clock";
import {
  type ComparedFact,
  type ComparisonReport,
  compareRuns,
  type FinishedRun,
  isDifferent,
  observeRun,
  type Prediction,
} from "@leaderlab/experiments/comparison";
import { type ParsedScenario, readScenario } from "@leaderlab/experiments/scenarios";
import { readPolls } from "./read-polls.ts";
import { readRecordings } from "./recordings.ts";
import { toTimeline } from "./to-timeline.ts";

/** The folder of the reports that lessons link to. `npm run build` copies them next to the page. */
export const reportFolder = new URL("../../../apps/page/recordings/", import.meta.url);

/** One recorded run of an incident, ready to be compared with its prediction. */
export interface RecordedIncident {
  /** The scenario file, relative to the repository. */
  readonly source: string;
  readonly scenario: ParsedScenario;
  readonly run: FinishedRun;
  readonly note: string;
  /** Matches the names of the facts and moments that the recording cannot tell. */
  readonly unmeasured?: RegExp;
}

/** The position in polls.txt of its only run with three leaders. */
const threeLeadersRun = 3;

/** Returns the recording that the lessons show of an incident. */
export function readRecordedIncident(name: string): RecordedIncident {
  const isPolled = name === "three-leaders";
  const path = isPolled ? `${name}/scenario.yaml` : `scenarios/${name}.yaml`;
  const scenario = readScenario(readFileSync(new URL(path, import.meta.url), "utf8"), path);
  const recorded = isPolled ? readPolls()[threeLeadersRun] : readRecordings().get(name)?.[0];
  if (recorded === undefined) throw new Error(`There is no recording of ${name}.`);
  const run = toTimeline(recorded, scenario);
  const incident = { source: `test/conformance/incidents/${path}`, scenario, run };
  if (!isPolled) {
    const note =
      "This is the first of two recorded runs. A script polled the nodes' states and the election keys, and read lnd's log.";
    return { ...incident, note };
  }
  return {
    ...incident,
    note: "Four of ten real runs with this timing had three leaders, and this is one of them. A script polled states and keys about once a second, so leader checks, shutdowns and exit codes were not measured. The standbys are numbered in the order of their keys.",
    unmeasured: /check failed|shutdown|exit codes/,
  };
}

/** Returns the report that `scenario run --real --compare` would have written for a recording. */
export function buildReport(incident: RecordedIncident, prediction: Prediction): ComparisonReport {
  const { scenario, source, run, note, unmeasured } = incident;
  const comparison = compareRuns(prediction, run);
  const mark = (fact: ComparedFact): ComparedFact =>
    unmeasured?.test(fact.name) ? { ...fact, real: null, verdict: "unmeasured" } : fact;
  const facts = comparison.facts.map(mark);
  const moments = comparison.moments.map(mark);
  const toReported = (finished: FinishedRun) => {
    const { events, endMs } = finished;
    return { originMs: observeRun(finished).originMs, endMs, events };
  };
  const differsOnlyUnmeasured =
    comparison.verdict === "fail" && ![...facts, ...moments].some(isDifferent);
  return {
    ...comparison,
    ...(differsOnlyUnmeasured && { verdict: "pass" }),
    facts,
    moments,
    scenario: {
      name: scenario.scenario,
      source,
      nodes: scenario.nodes,
      ttlMs: parseDuration(scenario.ttl) ?? 0,
    },
    programs: "lnd 0.21.99, etcd 3.6.16",
    note,
    predicted: toReported(prediction.typical),
    real: toReported(run),
    log: [],
  };
}
