import { formatRunFile, type SearchRun, searchSettings } from "@leaderlab/experiments/worst-case";
import {
  measureService,
  type TimelineEvent,
  timelineEventLine,
  timelineHeaderLine,
} from "@leaderlab/lnd-cluster/state";
import { Lanes } from "../view/lanes.ts";
import type { Trial } from "./analysis-progress.ts";
import { failureModes, type TrialLink } from "./incident-input.ts";
import {
  candidateChanges,
  type IncidentSetup,
  toTimingSettings,
  validateIncident,
} from "./incident-setup.ts";
import type { TrialTask } from "./trial-scheduler.ts";

/** The timeline of one trial, for the player. */
export interface TrialRecording {
  /** The contents of a timeline file. */
  readonly text: string;
  /** The middle of the longest split brain or, without one, of the longest downtime. */
  readonly worstMomentMs: number;
}

/** Returns a description such as `etcd is down for 45 s`. */
export function describeIncident(incident: Pick<IncidentSetup, "broke" | "seconds">): string {
  return `${failureModes[incident.broke].caption} for ${incident.seconds} s`;
}

/** Simulates one phase of an incident. Each has its own conditions and its own seed. */
export async function runTrial({ setup, phase }: TrialTask): Promise<Trial> {
  const { leader, hasClients, faultMs, settledMs, harm, events } = await simulate(setup, phase);
  const lanes = new Lanes();
  for (const event of events) lanes.add(event);
  return {
    phase,
    leader,
    hasClients,
    harm,
    beginMs: faultMs,
    settledMs: Math.max(
      settledMs,
      events.findLast(({ kind }) => kind === "invoiceFailed")?.atMs ?? 0,
    ),
    endMs: events.at(-1)?.atMs ?? 0,
    lanes: lanes.all
      .filter(({ kind }) => kind === "invoices" || kind === "node")
      // A handover starts the last node first.
      .toSorted((a, b) => a.name.localeCompare(b.name, "en")),
    outages: measureService(events).outages.filter(({ toMs = faultMs }) => toMs >= faultMs),
  };
}

/** Returns the timeline of the trial that a link names. Rejects if the link is invalid. */
export async function recordTrial(link: TrialLink): Promise<TrialRecording> {
  const { setup, run } = await repeatTrial(link);
  const header = timelineHeaderLine({ options: { sessionTtlSeconds: setup.settings.ttl } });
  return {
    text: [header, ...run.events.map(timelineEventLine)].join(""),
    worstMomentMs: findWorstMomentMs(run.events, run.faultMs),
  };
}

/** Returns the trial that a link names as the text of a scenario file. */
export async function formatTrialFile(link: TrialLink): Promise<string> {
  return formatRunFile((await repeatTrial(link)).run);
}

async function repeatTrial({ formValues, phase, line }: TrialLink) {
  const original = await validateIncident(formValues);
  const setup =
    line === undefined
      ? original
      : candidateChanges(original).find(({ newLine }) => newLine === line)?.setup;
  const runExists =
    setup !== undefined && Number.isInteger(phase) && phase >= 0 && phase < setup.tries;
  if (!runExists)
    throw new Error(
      "This link names a run that does not exist. Open “Your cluster” to start over.",
    );
  return { setup, run: await simulate(setup, phase) };
}

/** Sets up a Kubernetes-like cluster: nodes restart when they exit, and clients use the ready nodes. */
function createSearch(setup: IncidentSetup) {
  const { begin, end } = failureModes[setup.broke];
  const incident = {
    scenario: "incident",
    title: describeIncident(setup),
    nodes: setup.nodes,
    ...(setup.members > 1 && { etcdMembers: setup.members }),
    supervised: true,
    probes: true,
    steps: [begin, { after: `${setup.seconds}s`, ...end }],
  };
  return searchSettings(toTimingSettings(setup), incident, {
    takeoverEnd: "maxMs",
    probes: { readiness: (state) => setup.readyIn.includes(state), settings: setup.probeTiming },
  });
}

async function simulate(setup: IncidentSetup, phase: number): Promise<SearchRun> {
  const result = await createSearch(setup).play(phase, setup.firstSeed + phase);
  const problem = result.verdicts.find((verdict) => verdict.problem !== undefined)?.problem;
  if (problem !== undefined) throw new Error(`Couldn't simulate this incident: ${problem}`);
  return result;
}

/** Returns the middle of the longest split brain or, without one, of the longest downtime after `faultMs`. */
export function findWorstMomentMs(events: readonly TimelineEvent[], faultMs = 0): number {
  const endMs = events.at(-1)?.atMs ?? 0;
  const changes = events.filter((event) => "window" in event && event.window === "overlap");
  const overlaps = changes.flatMap(({ kind, atMs }, index) =>
    kind === "windowOpened" ? { fromMs: atMs, toMs: changes[index + 1]?.atMs } : [],
  );
  const [longest] = (overlaps.length > 0 ? overlaps : measureService(events).outages)
    .filter(({ toMs = endMs }) => toMs >= faultMs)
    .map(({ fromMs, toMs = endMs }) => ({ fromMs, lengthMs: toMs - fromMs }))
    .sort((a, b) => b.lengthMs - a.lengthMs);
  return longest === undefined ? faultMs : longest.fromMs + longest.lengthMs / 2;
}
