import {
  formatDuration,
  getExpectedResult,
  type Measure,
  type Probe,
  type ProbedContainer,
  type ProbeRole,
  type Requirement,
  type ScenarioVerdict,
  severalReadyMeasure,
  splitBrainMeasure,
} from "@leaderlab/check-model";
import type {
  ControlPlane,
  NodeStateChange,
  ProbeRestart,
  RunRecord,
} from "@leaderlab/check-orchestrators";
import type { TimeScenario } from "./time-scenarios.ts";

export interface FinishedRun {
  readonly scenario: TimeScenario;
  readonly container: ProbedContainer;
  readonly controlPlane: ControlPlane;
  readonly firstLeader: string;
  readonly wasReady: boolean;
  /** The time of the first event. `toMs` is the end of the observation. */
  readonly fromMs: number;
  readonly toMs: number;
}

const leadInMs = 30_000;

/**
 * Evaluates a run. Each limit is the delay that lnd itself caused in this run, plus the time that
 * an ideal probe with the same timings would need for each leader change: `success threshold ×
 * period + timeout` to become ready, and `failure threshold × period + timeout` to become unready.
 * A timeout that is longer than the period takes its place there.
 * Traffic is evaluated only if the container has a readiness probe.
 */
export function evaluateRun(run: FinishedRun): ScenarioVerdict {
  const { scenario, container, controlPlane, fromMs, toMs } = run;
  const readiness = findProbe(container, "readiness");
  const traffic = readiness === undefined ? undefined : evaluateTraffic(run, readiness);
  const needlessRestarts = controlPlane.restarts.filter(isNeedless);
  const measures: readonly Measure[] = [
    ...(traffic?.measures ?? []),
    { name: "needless restarts", value: needlessRestarts.length, unit: "count", limit: 0 },
  ];
  const demands: readonly Requirement[] = [
    ...(traffic?.demands ?? []),
    ...(needlessRestarts.length === 0 ? [] : [describeNeedlessRestarts(needlessRestarts, fromMs)]),
  ];
  const isWithinLimits = measures.every(
    ({ value, limit }) => limit === undefined || value <= limit,
  );
  return {
    scenario: scenario.name,
    subject: container.name,
    holds: isWithinLimits && demands.every(({ holds }) => holds),
    demands,
    measures,
    lanes: controlPlane.record.lanes(Math.max(0, fromMs - leadInMs), toMs),
  };
}

function evaluateTraffic(run: FinishedRun, readiness: Probe) {
  const { scenario, container, firstLeader, wasReady, fromMs, toMs } = run;
  const { record } = run.controlPlane;
  const { periodMs, timeoutMs, failureThreshold, successThreshold } = readiness.timings;
  const startup = findProbe(container, "startup")?.timings;
  const becomeReadyMs =
    periodMs * successThreshold +
    timeoutMs +
    readiness.timings.initialDelayMs +
    (startup === undefined ? 0 : startup.periodMs + startup.timeoutMs + startup.initialDelayMs);
  const becomeUnreadyMs = Math.max(periodMs, timeoutMs) * failureThreshold + timeoutMs;
  const transitions = countTransitions(record, fromMs, toMs);
  const ideal = record.spans(fromMs, toMs, ({ shouldGetTraffic }) => shouldGetTraffic);
  const actual = record.spans(fromMs, toMs, ({ isReady }) => isReady);
  const nextLeader = findNextReady(run);
  const measures: Measure[] = [
    {
      name: severalReadyMeasure,
      value: actual.severalMs,
      unit: "ms",
      limit: ideal.severalMs + transitions.out * becomeUnreadyMs,
    },
    {
      name: "none ready",
      value: actual.noneMs,
      unit: "ms",
      limit: ideal.noneMs + transitions.in * becomeReadyMs,
    },
    { name: splitBrainMeasure, value: ideal.severalMs, unit: "ms" },
    { name: "lnd's own: none to send to", value: ideal.noneMs, unit: "ms" },
  ];
  if (scenario.hasFailover && nextLeader?.isReady === true) {
    const name = "first ready on the new leader";
    measures.unshift({ name, value: nextLeader.ms, unit: "ms", limit: becomeReadyMs });
  }
  const demands: Requirement[] = [
    {
      id: "leader-ready",
      name: "the leader is ready before anything happens",
      holds: wasReady,
      detail: wasReady ? "" : `${firstLeader} was not ready minutes after it began to serve`,
    },
    ...(scenario.hasFailover ? [requireNewLeaderReady(nextLeader)] : []),
  ];
  return { measures, demands };
}

/** Finds the next node that should get traffic, and how long it took to become ready. */
function findNextReady({ controlPlane: { record }, firstLeader, fromMs, toMs }: FinishedRun) {
  const candidates = record.nodes
    .flatMap((node) => record.history(node).map((change) => ({ node, change })))
    .filter(({ change }) => change.shouldGetTraffic && change.atMs > fromMs)
    .toSorted((a, b) => a.change.atMs - b.change.atMs);
  const first = candidates.find(({ node }) => node !== firstLeader) ?? candidates[0];
  if (first === undefined) return undefined;
  const { node, change } = first;
  const wasReady = record.at(node, change.atMs)?.isReady === true;
  const readyMs = wasReady
    ? change.atMs
    : record.history(node).find(({ atMs, isReady }) => isReady && atMs > change.atMs)?.atMs;
  return { node, isReady: readyMs !== undefined, ms: (readyMs ?? toMs) - change.atMs };
}

function requireNewLeaderReady(nextLeader: ReturnType<typeof findNextReady>): Requirement {
  const requirement = { id: "new-leader-ready", name: "the new leader turns ready" } as const;
  if (nextLeader === undefined)
    return { ...requirement, holds: false, detail: "no other node became leader" };
  const { node, isReady } = nextLeader;
  return {
    ...requirement,
    holds: isReady,
    detail: isReady ? node : `${node} led but was never ready`,
  };
}

/** Counts how often a node became eligible for traffic (`in`), or ineligible while running (`out`). */
function countTransitions(record: RunRecord, fromMs: number, toMs: number) {
  const transitions = { in: 0, out: 0 };
  for (const node of record.nodes) {
    let previous: NodeStateChange | undefined;
    for (const change of record.history(node)) {
      const isInPeriod = change.atMs >= fromMs && change.atMs <= toMs;
      if (isInPeriod && previous?.shouldGetTraffic !== change.shouldGetTraffic) {
        if (change.shouldGetTraffic) transitions.in += 1;
        else if (previous !== undefined && change.state !== "down") transitions.out += 1;
      }
      previous = change;
    }
  }
  return transitions;
}

function isNeedless({ state }: ProbeRestart): boolean {
  return state !== "down" && getExpectedResult("liveness", state, "serving") === "yes";
}

function describeNeedlessRestarts(
  needlessRestarts: readonly ProbeRestart[],
  fromMs: number,
): Requirement {
  const [first] = needlessRestarts;
  if (first === undefined) throw new Error("expected at least one restart");
  const afterMs = first.atMs - fromMs;
  const when =
    afterMs < 0
      ? "before anything happened"
      : `${formatDuration(afterMs)} after the scenario began`;
  return {
    id: "no-needless-restarts",
    name: `no ${first.role} probe restarts a healthy node`,
    holds: false,
    detail: `${first.pod} was restarted in ${first.state}, ${when}; ${needlessRestarts.length} in all`,
  };
}

function findProbe({ probes }: ProbedContainer, role: ProbeRole): Probe | undefined {
  return probes.find((probe) => probe.role === role);
}
