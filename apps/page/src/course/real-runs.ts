import { formatSeconds, parseDuration } from "@leaderlab/clock";
import type { Scenario } from "@leaderlab/experiments/scenarios";

/** The settings by which a recording may differ from its lesson. */
export interface RunSettings {
  readonly nodes: number;
  readonly ttlMs: number;
  readonly checkIntervalMs: number;
}

/** A recording of real lnd that shows the same mechanism as a lesson. */
export interface RealRun extends RunSettings {
  readonly lesson: string;
  /** The incident's name in test/conformance/incidents. */
  readonly incident: string;
  /** How the recorded faults and clients differ from the lesson's, as a sentence. */
  readonly otherSteps?: string;
}

const defaultCheckIntervalMs = 60_000;
/** Most incidents were recorded with short timers, to save time. */
const shortTimers = { ttlMs: 12_000, checkIntervalMs: 21_000 };

/** The recordings that lessons link to. */
export const realRuns: readonly RealRun[] = [
  {
    lesson: "three-leaders",
    incident: "three-leaders",
    nodes: 3,
    ttlMs: 90_000,
    checkIntervalMs: defaultCheckIntervalMs,
  },
  {
    lesson: "two-leaders",
    incident: "x-cut-off-with-clients",
    nodes: 2,
    ...shortTimers,
    otherSteps: "A client keeps calling the old leader directly.",
  },
  {
    lesson: "its-etcd-answers",
    incident: "own-member-killed",
    nodes: 2,
    ...shortTimers,
    otherSteps: "The leader's etcd member is killed instead of partitioned.",
  },
  {
    lesson: "the-standby",
    incident: "standby-paused",
    nodes: 3,
    ...shortTimers,
    otherSteps:
      "The standby loses its key to a pause, etcd has one member, and the leader stops gracefully.",
  },
];

/** Returns the name of a recording's comparison report, which is next to the page. */
export function reportFileName({ lesson }: RealRun): string {
  return `${lesson}.report.json`;
}

/** Returns the settings of a lesson's scenario, or of an incident's. */
export function readRunSettings(
  scenario: Pick<Scenario, "nodes" | "ttl" | "healthCheck">,
): RunSettings {
  return {
    nodes: scenario.nodes,
    ttlMs: parseDuration(scenario.ttl) ?? 0,
    checkIntervalMs: parseDuration(scenario.healthCheck?.interval ?? "") ?? defaultCheckIntervalMs,
  };
}

/** Says how a recording differs from a lesson with these settings. */
export function describeDifferences(run: RealRun, lesson: RunSettings): string {
  const differences = [
    run.nodes !== lesson.nodes && `${run.nodes} nodes`,
    run.ttlMs !== lesson.ttlMs && `a ${formatSeconds(run.ttlMs)} lease`,
    run.checkIntervalMs !== lesson.checkIntervalMs &&
      `a leader check every ${formatSeconds(run.checkIntervalMs)}`,
  ].filter((text) => text !== false);
  if (differences.length === 0) {
    return run.otherSteps ?? "It has the same settings and the same fault as this lesson.";
  }
  const list = new Intl.ListFormat("en-GB").format(differences);
  const settings = `Unlike this lesson, it has ${list}, so its times differ.`;
  return run.otherSteps === undefined ? settings : `${settings} ${run.otherSteps}`;
}
