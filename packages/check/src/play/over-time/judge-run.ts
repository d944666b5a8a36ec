import type { Measure, ScenarioVerdict } from "../../model/check-report.ts";
import { expectedOf } from "../../model/deployment/expected-of.ts";
import type { Probe, ProbedContainer, ProbeRole } from "../../model/deployment/probe.ts";
import { spanWord } from "../../model/verdict-words.ts";
import type { ControlPlane, ProbeRestart } from "../kubernetes/control-plane.ts";
import type { NodeStateChange, RunRecord } from "../kubernetes/run-record.ts";
import type { TimeScenario } from "./time-scenarios.ts";

/** A finished run. */
export interface FinishedRun {
  readonly scenario: TimeScenario;
  readonly container: ProbedContainer;
  readonly lab: ControlPlane;
  /** The leader before the first event. */
  readonly firstLeader: string;
  /** Whether it was ready then. */
  readonly wasReady: boolean;
  /** When the first event happened, and when observation ended. */
  readonly fromMs: number;
  readonly toMs: number;
}

type Demand = ScenarioVerdict["demands"][number];

/** How much time before the first event the lanes show. */
const beforeMs = 30_000;

/**
 * Judges a run. Each limit is lnd's own share, measured in the same run, plus what the fastest probe with the same
 * timings would need: a serving node is ready after `success threshold × period + timeout`, one that no longer serves
 * is unready after `failure threshold × period + timeout`, and every change of the wanted node may cost that once.
 * Traffic is judged only for a container with a readiness probe.
 */
export function judgeRun(run: FinishedRun): ScenarioVerdict {
  const { scenario, container, lab, fromMs, toMs } = run;
  const readiness = probeOf(container, "readiness");
  const traffic = readiness === undefined ? undefined : judgeTraffic(run, readiness);
  const needless = lab.restarts.filter(isNeedless);
  const measures: readonly Measure[] = [
    ...(traffic?.measures ?? []),
    { name: "needless restarts", value: needless.length, unit: "count", limit: 0 },
  ];
  const demands: readonly Demand[] = [
    ...(traffic?.demands ?? []),
    ...(needless.length === 0 ? [] : [restartDemand(needless, fromMs)]),
  ];
  const isWithin = measures.every(({ value, limit }) => limit === undefined || value <= limit);
  return {
    scenario: scenario.name,
    subject: container.name,
    holds: isWithin && demands.every(({ holds }) => holds),
    demands,
    measures,
    lanes: lab.record.lanes(Math.max(0, fromMs - beforeMs), toMs),
  };
}

function judgeTraffic(run: FinishedRun, readiness: Probe) {
  const { scenario, container, firstLeader, wasReady, fromMs, toMs } = run;
  const { record } = run.lab;
  const { periodMs, timeoutMs, failureThreshold, successThreshold } = readiness.timings;
  const startup = probeOf(container, "startup")?.timings;
  const inMs =
    periodMs * successThreshold +
    timeoutMs +
    readiness.timings.initialDelayMs +
    (startup === undefined ? 0 : startup.periodMs + startup.timeoutMs + startup.initialDelayMs);
  const outMs = periodMs * failureThreshold + timeoutMs;
  const transitions = transitionsOf(record, fromMs, toMs);
  const own = record.spans(fromMs, toMs, ({ isWanted }) => isWanted);
  const seen = record.spans(fromMs, toMs, ({ isReady }) => isReady);
  const next = nextReady(run);
  const measures: Measure[] = [
    ...(scenario.hasFailover && next?.isReady === true
      ? [
          {
            name: "first ready on the new leader",
            value: next.ms,
            unit: "ms" as const,
            limit: inMs,
          },
        ]
      : []),
    {
      name: "more than one ready",
      value: seen.severalMs,
      unit: "ms",
      limit: own.severalMs + transitions.out * outMs,
    },
    {
      name: "none ready",
      value: seen.noneMs,
      unit: "ms",
      limit: own.noneMs + transitions.in * inMs,
    },
    { name: "lnd's own: two to send to", value: own.severalMs, unit: "ms" },
    { name: "lnd's own: none to send to", value: own.noneMs, unit: "ms" },
  ];
  const demands: Demand[] = [
    {
      name: "the leader is ready before anything happens",
      holds: wasReady,
      detail: wasReady ? "" : `${firstLeader} was not ready minutes after it began to serve`,
    },
    ...(scenario.hasFailover ? [nextDemand(next)] : []),
  ];
  return { measures, demands };
}

/** The next node that should get traffic, and how long it took to become ready; no time where `isReady` is false. */
function nextReady({ lab: { record }, firstLeader, fromMs, toMs }: FinishedRun) {
  const candidates = record.nodes
    .flatMap((node) => record.moments(node).map((moment) => ({ node, moment })))
    .filter(({ moment }) => moment.isWanted && moment.atMs > fromMs)
    .toSorted((a, b) => a.moment.atMs - b.moment.atMs);
  const first = candidates.find(({ node }) => node !== firstLeader) ?? candidates[0];
  if (first === undefined) return undefined;
  const { node, moment } = first;
  const wasReady = record.at(node, moment.atMs)?.isReady === true;
  const readyMs = wasReady
    ? moment.atMs
    : record.moments(node).find(({ atMs, isReady }) => isReady && atMs > moment.atMs)?.atMs;
  return { node, isReady: readyMs !== undefined, ms: (readyMs ?? toMs) - moment.atMs };
}

function nextDemand(next: ReturnType<typeof nextReady>): Demand {
  const name = "the new leader turns ready";
  if (next === undefined) return { name, holds: false, detail: "no other node became leader" };
  const { node, isReady } = next;
  return { name, holds: isReady, detail: isReady ? node : `${node} led but was never ready` };
}

/** How often a node began to be wanted, and how often one stopped being wanted while its process kept running. */
function transitionsOf(record: RunRecord, fromMs: number, toMs: number) {
  const transitions = { in: 0, out: 0 };
  for (const node of record.nodes) {
    let before: NodeStateChange | undefined;
    for (const moment of record.moments(node)) {
      if (moment.atMs >= fromMs && moment.atMs <= toMs && before?.isWanted !== moment.isWanted) {
        if (moment.isWanted) transitions.in += 1;
        else if (before !== undefined && moment.state !== "down") transitions.out += 1;
      }
      before = moment;
    }
  }
  return transitions;
}

/** A node that is healthy by the contract must not be restarted by a liveness probe. */
function isNeedless({ state }: ProbeRestart): boolean {
  return state !== "down" && expectedOf("liveness", state, "serving") === "yes";
}

function restartDemand(needless: readonly ProbeRestart[], fromMs: number): Demand {
  const [first] = needless;
  if (first === undefined) throw new Error("a demand about no restart");
  const afterMs = first.atMs - fromMs;
  const when =
    afterMs < 0 ? "before anything happened" : `${spanWord(afterMs)} after the scenario began`;
  return {
    name: `no ${first.role} probe restarts a node that is well`,
    holds: false,
    detail: `${first.pod} was restarted in ${first.state}, ${when}; ${needless.length} in all`,
  };
}

function probeOf({ probes }: ProbedContainer, role: ProbeRole): Probe | undefined {
  return probes.find((probe) => probe.role === role);
}
