import { playPhase } from "@leaderlab/cluster/memory";
import { scenarioSchema } from "@leaderlab/cluster/scenarios";
import {
  measureService,
  type TimelineEvent,
  timelineEventLine,
  timelineHeaderLine,
} from "@leaderlab/cluster/state";
import { Lanes } from "../view/lanes.ts";
import type { Trial } from "./analysis-progress.ts";
import { failureModes, type TrialLink } from "./incident-input.ts";
import {
  candidateChanges,
  type IncidentSetup,
  toFlags,
  validateIncident,
} from "./incident-setup.ts";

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

/** Simulates one phase of an incident. Each phase has its own start time and its own seed. */
export async function runTrial(setup: IncidentSetup, phase: number): Promise<Trial> {
  const { shiftMs, harm, events } = await simulate(setup, phase);
  const lanes = new Lanes();
  for (const event of events) lanes.add(event);
  return {
    phase,
    shiftMs,
    harm,
    beginMs: findIncidentStartMs(events),
    settledMs: events.findLast(({ kind }) => kind !== "invoiceAdded")?.atMs ?? 0,
    endMs: events.at(-1)?.atMs ?? 0,
    lanes: lanes.all.filter(({ kind }) => kind === "invoices" || kind === "node"),
    outages: measureService(events).outages,
  };
}

/** Repeats the trial that a link names. Rejects if the link is invalid. */
export async function recordTrial({ formValues, phase, line }: TrialLink): Promise<TrialRecording> {
  const original = await validateIncident(formValues);
  const setup =
    line === undefined
      ? original
      : candidateChanges(original).find(({ newLine }) => newLine === line)?.setup;
  if (setup === undefined || !(Number.isInteger(phase) && phase >= 0 && phase < setup.tries))
    throw new Error(
      "This link names a run that does not exist. Open “Your cluster” to start over.",
    );
  const { events } = await simulate(setup, phase);
  const header = timelineHeaderLine({ options: { sessionTtlSeconds: setup.settings.ttl } });
  return {
    text: [header, ...events.map(timelineEventLine)].join(""),
    worstMomentMs: findWorstMomentMs(events),
  };
}

/** Runs a Kubernetes-like cluster: nodes restart when they exit, and clients use the ready nodes. */
async function simulate(setup: IncidentSetup, phase: number) {
  const { begin, end } = failureModes[setup.broke];
  const scenario = scenarioSchema.parse({
    scenario: "incident",
    title: describeIncident(setup),
    nodes: setup.nodes,
    etcdMembers: setup.members,
    ttl: `${setup.settings.ttl}s`,
    lnd: { "*": toFlags(setup) },
    supervised: true,
    probes: true,
    steps: [
      { await: { kind: "state", state: "SERVER_ACTIVE" } },
      { after: "5s", ...begin },
      { after: `${setup.seconds}s`, ...end },
    ],
    expect: [],
  });
  const result = await playPhase(
    {
      scenario,
      seed: setup.firstSeed + phase,
      probes: { readiness: (state) => setup.readyIn.includes(state), settings: setup.probeTiming },
    },
    phase,
    setup.tries,
  );
  const problem = result.verdicts.find((verdict) => verdict.problem !== undefined)?.problem;
  if (problem !== undefined) throw new Error(`Couldn't simulate this incident: ${problem}`);
  return result;
}

const incidentKinds = ["faultInjected", "killed", "paused", "stopping", "memberStopped"];

function findIncidentStartMs(events: readonly TimelineEvent[]): number {
  return events.find(({ kind }) => incidentKinds.includes(kind))?.atMs ?? 0;
}

/** Returns the middle of the longest split brain or, without one, of the longest downtime. */
export function findWorstMomentMs(events: readonly TimelineEvent[]): number {
  const endMs = events.at(-1)?.atMs ?? 0;
  const changes = events.filter((event) => "window" in event && event.window === "overlap");
  const overlaps = changes.flatMap(({ kind, atMs }, index) =>
    kind === "windowOpened" ? { fromMs: atMs, toMs: changes[index + 1]?.atMs } : [],
  );
  const [longest] = (overlaps.length > 0 ? overlaps : measureService(events).outages)
    .map(({ fromMs, toMs = endMs }) => ({ fromMs, lengthMs: toMs - fromMs }))
    .sort((a, b) => b.lengthMs - a.lengthMs);
  return longest === undefined
    ? findIncidentStartMs(events)
    : longest.fromMs + longest.lengthMs / 2;
}
