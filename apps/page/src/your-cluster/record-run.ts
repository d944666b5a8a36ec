import { measureService, type TimelineEvent } from "@leaderlab/cluster-core/state";
import type { FaultSpec } from "@leaderlab/cluster-faults";
import { ScenarioRun } from "@leaderlab/experiments/memory";
import { searchSettings } from "@leaderlab/experiments/worst-case";
import { type LndState, minWatchdogTtlSeconds } from "@leaderlab/lnd-timing";
import { type Harm, listWindows, measureHarm } from "../view/harm.ts";
import type { Run } from "../view/run.ts";
import { getSafeguards } from "../view/safeguards.ts";
import type { RunLink } from "./cluster-link.ts";
import { FieldError, readForm, readInteger } from "./read-form.ts";
import { maxIncidentSeconds } from "./worst-run.ts";

/** One simulated run of the user's cluster. */
export interface RecordedRun extends Run {
  /** The middle of the longest split brain or, without one, of the longest downtime. */
  readonly worstMomentMs: number;
  readonly harm: Harm;
  /** The harm of the same run with the watchdog. Undefined if the lease is too short for it. */
  readonly guardedHarm: Harm | undefined;
}

const fault = (inject: FaultSpec) => [{ inject, as: "fault" }, { undo: "fault" }] as const;

/** The steps that begin and end each incident, by the `broke` parameter of a link. */
const incidents = {
  etcd: fault({ kind: "etcdDown" }),
  cut: fault({ kind: "blackhole", link: "lnd-1:etcd" }),
  kill: [{ kill: "lnd-1" }, { start: "lnd-1" }],
  freeze: [{ pause: "lnd-1" }, { resume: "lnd-1" }],
  stop: [{ stop: "lnd-1" }, { start: "lnd-1" }],
  member: [{ kill: "etcd-1" }, { start: "etcd-1" }],
} as const;

/** Simulates the run that a link names. Rejects with a message for the user if the link is invalid. */
export async function recordRun(link: RunLink): Promise<RecordedRun> {
  const { search, number, ttlSeconds, probes } = await createSearch(link).catch((error) => {
    if (!(error instanceof FieldError)) throw error;
    throw new Error(`This link has an invalid “${error.refusal.field}”. ${error.message}`);
  });
  const { events, faultMs, scenario, verdicts } = await search.play(number - 1, number);
  const problem = verdicts.find((verdict) => verdict.problem !== undefined)?.problem;
  if (problem !== undefined) throw new Error(`Couldn't simulate this run: ${problem}`);
  const endMs = events.at(-1)?.atMs ?? 0;
  let guardedHarm: Harm | undefined;
  if (ttlSeconds >= minWatchdogTtlSeconds) {
    const guarded = await ScenarioRun.start({
      scenario: { ...scenario, watchdog: true },
      seed: number,
      probes,
    });
    await guarded.runToEnd(endMs);
    guardedHarm = measureHarm(guarded.events, guarded.nowMs, { sinceMs: faultMs });
  }
  return {
    events,
    nowMs: endMs,
    ttlMs: ttlSeconds * 1000,
    safeguards: getSafeguards(scenario),
    worstMomentMs: findWorstMomentMs(events, faultMs),
    harm: measureHarm(events, endMs, { sinceMs: faultMs }),
    guardedHarm,
  };
}

/** Sets up a Kubernetes-like cluster: nodes restart when they exit, and clients use the ready nodes. */
async function createSearch(link: RunLink) {
  const { settings, probe } = await readForm(link);
  const members = readInteger("members", link.members, link.broke === "member" ? 2 : 1, 5);
  const seconds = readInteger("seconds", link.seconds, 1, maxIncidentSeconds);
  const [begin, end] = Object.entries(incidents).find(([name]) => name === link.broke)?.[1] ?? [];
  if (begin === undefined)
    throw new FieldError("broke", `Use one of ${Object.keys(incidents).join(", ")}.`);
  const incident = {
    scenario: "incident",
    title: "Your cluster",
    nodes: readInteger("nodes", link.nodes, 1, 5),
    ...(members > 1 && { etcdMembers: members }),
    supervised: true,
    probes: true,
    steps: [begin, { after: `${seconds}s`, ...end }],
  };
  // If `check` could not run the probe, the run assumes one that is right.
  const readiness = (state: LndState) =>
    (probe?.states.find((row) => row.state === state)?.verdict ??
      (state === "SERVER_ACTIVE" ? "yes" : "no")) === "yes";
  const probes = { readiness, settings: settings.probe };
  return {
    search: searchSettings(settings, incident, { takeoverEnd: "maxMs", probes }),
    number: readInteger("run", link.run, 1, 60),
    ttlSeconds: settings.ttlSeconds,
    probes,
  };
}

/** Returns the middle of the longest split brain or, without one, of the longest downtime after `faultMs`. */
export function findWorstMomentMs(events: readonly TimelineEvent[], faultMs = 0): number {
  const endMs = events.at(-1)?.atMs ?? 0;
  const overlaps = listWindows(events, "overlap");
  const [longest] = (overlaps.length > 0 ? overlaps : measureService(events).outages)
    .filter(({ toMs = endMs }) => toMs >= faultMs)
    .map(({ fromMs, toMs = endMs }) => ({ fromMs, lengthMs: toMs - fromMs }))
    .sort((a, b) => b.lengthMs - a.lengthMs);
  return longest === undefined ? faultMs : longest.fromMs + longest.lengthMs / 2;
}
