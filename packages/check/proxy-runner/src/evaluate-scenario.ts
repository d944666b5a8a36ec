import {
  type Measure,
  protocolNames,
  proxyLimits,
  type Requirement,
  type ScenarioVerdict,
} from "@leaderlab/check-model";
import { formatSeconds } from "@leaderlab/clock";
import type { TimelineEvent } from "@leaderlab/cluster-core";
import { evaluateTraffic } from "./evaluate-traffic.ts";
import { explainLabFailure, findLabFailure, type Stalls } from "./lab-health.ts";
import type { LabScenario } from "./lab-scenarios.ts";
import { buildLanes } from "./lanes.ts";
import {
  countSwitches,
  eventClock,
  findStaleResponses,
  type LeaderTerm,
  listLeaderTerms,
  sortResponses,
} from "./leader-terms.ts";
import type { ProxyLab } from "./proxy-lab.ts";
import type { RequestResult } from "./requests.ts";
import { requirement, requireStreamsStarted } from "./requirement.ts";
import type { TrafficRecorder } from "./traffic-recorder.ts";

interface ObservedCluster {
  readonly lab: ProxyLab;
  readonly observation: TrafficRecorder;
  readonly stalls: Stalls;
  /** The last event before the scenario. Default: 0. */
  readonly afterSeq?: number;
  /** The last event of the previous scenario on this cluster. Default: 0, for a new cluster. */
  readonly previousSeq?: number;
  /** Whether a warning that load may have caused is left for a repeat to confirm. Default: false. */
  readonly isFirstRun?: boolean | undefined;
}

interface EvaluationContext extends ObservedCluster {
  readonly scenario: LabScenario;
  /** The events of this scenario. */
  readonly events: readonly TimelineEvent[];
  readonly terms: readonly LeaderTerm[];
  readonly getEventTime: (event: TimelineEvent) => number;
}

export function evaluateScenario(
  scenario: LabScenario,
  observed: ObservedCluster,
  subject: string,
): ScenarioVerdict {
  const { lab, observation, stalls, afterSeq = 0 } = observed;
  const getEventTime = eventClock(lab.clock);
  const allTerms = listLeaderTerms(lab.cluster, getEventTime);
  // Ignore leaders from before the first request.
  const first = allTerms.findLastIndex(({ fromMs }) => fromMs <= observation.startMs);
  const terms = allTerms.slice(Math.max(0, first));
  const events = lab.cluster.timeline.events.filter(({ seq }) => seq > afterSeq);
  const context: EvaluationContext = { ...observed, scenario, events, terms, getEventTime };
  const { demands, tolerated, hasTimeout } = listRequirements(context);
  const holds = demands.every((demand) => demand.holds);
  const isDoubtful = hasTimeout || (observed.isFirstRun === true && tolerated.length > 0);
  const cause =
    (holds && !isDoubtful) || findLabFailure({ demands }) !== undefined
      ? undefined
      : explainLabFailure(scenario, listUnexplainedEvents(observed), stalls);
  const measures = collectMeasures(context);
  const lanes = buildLanes(lab.cluster, observation, { getEventTime, terms });
  const verdict = { scenario: scenario.title, subject, holds, demands, measures, lanes };
  if (cause === undefined) return tolerated.length === 0 ? verdict : { ...verdict, tolerated };
  const loadIndependent = demands.filter(
    (demand) => demand.holds || isIndependentOfLoad(demand, context),
  );
  return loadIndependent.every((demand) => demand.holds)
    ? { ...verdict, holds: false, demands: [...demands, labFailure(cause)] }
    : { ...verdict, demands: loadIndependent, measures: withoutLimits(measures) };
}

/** Leaves out the elections that earlier scenarios have caused, except for that of the current leader. */
function listUnexplainedEvents({ lab, previousSeq = 0 }: ObservedCluster) {
  const { events } = lab.cluster.timeline;
  const index = events.findLastIndex(({ kind, seq }) => kind === "elected" && seq <= previousSeq);
  return events.slice(Math.max(0, index));
}

function listRequirements(context: EvaluationContext): ReturnType<typeof evaluateTraffic> {
  const { scenario, observation, lab } = context;
  if (scenario.isSteady !== true) {
    const demands = [requireNoFollowerResponses(context), ...failoverRequirements(context)];
    return { demands, tolerated: [], hasTimeout: false };
  }
  const isIdle = scenario.idleScale !== undefined;
  const routing = isIdle
    ? []
    : [requireNoFollowerResponses(context), requireLeaderResponses(observation)];
  const isRouted = routing.every(({ holds }) => holds);
  const isSingleNode = lab.backends.length === 1;
  const traffic = evaluateTraffic(observation, lab.seenCalls, { isIdle, isRouted, isSingleNode });
  return { ...traffic, demands: [...routing, ...traffic.demands] };
}

const withoutLimits = (measures: readonly Measure[]) =>
  measures.map(({ limit: _limit, ...measure }) => measure);

function isIndependentOfLoad({ id }: Requirement, context: EvaluationContext): boolean {
  const { events, observation, stalls, terms, getEventTime } = context;
  if (id === "passes-macaroon" || id === "writes-once") return true;
  if (id === "closes-streams") {
    const [first, next] = terms;
    if (first === undefined || next === undefined) return false;
    // Under load, a stream may have gone to the successor, where it rightly stays open.
    const wasAtOldLeader = ({ servedMs = Infinity }) => servedMs < next.fromMs;
    // The proxy failed over from the paused leader in time, and then had far longer than any stall.
    return (
      listLingeringStreams(context, first, next).some(wasAtOldLeader) &&
      events.some(({ kind }) => kind === "resumed") &&
      findLateProtocols(context).length === 0 &&
      stalls.longestMs < proxyLimits.closeStreamsMs / 3
    );
  }
  if (id !== "no-standby-traffic" || (context.previousSeq ?? 0) > 0) return false;
  // Before a new cluster's first exit, no standby has ever led, so a late health check cannot explain this.
  const exit = events.find(({ kind }) => kind === "exited" || kind === "killed");
  return observation.responses.some(
    ({ kind, toMs }) => kind === "follower" && (exit === undefined || toMs < getEventTime(exit)),
  );
}

/** Adds the `recovers` requirement to a verdict. `after` names the event from which the limit counts. */
export function withRecovery(
  verdict: ScenarioVerdict,
  hasRecovered: boolean,
  limitMs: number,
  after = "",
): ScenarioVerdict {
  const violations = hasRecovered ? [] : [`not even within ${formatSeconds(limitMs)}${after}`];
  const recovery = requirement("recovers", "in the end, only the leader responds", violations, "");
  return {
    ...verdict,
    holds: verdict.holds && hasRecovered,
    demands: [recovery, ...verdict.demands],
  };
}

const labFailure = (cause: string) =>
  requirement("lab-health", "the lab's cluster follows the scenario", [cause], "");

function describeViolations(
  unexpected: readonly RequestResult[],
  responses: readonly RequestResult[],
): readonly string[] {
  const [first] = unexpected;
  if (first === undefined) return [];
  const from = `${protocolNames[first.protocol]} ${first.node ?? ""} ${first.detail}`.trim();
  return [`${unexpected.length} of ${responses.length} requests, first: ${from}`];
}

function requireNoFollowerResponses(context: EvaluationContext): Requirement {
  const { responses } = context.observation;
  const { avoidable, unavoidable } = splitFollowerResponses(context);
  const tolerated =
    unavoidable.length === 0
      ? ""
      : `; ${unavoidable.length} reached a standby just after the old leader restarted as one`;
  return requirement(
    "no-standby-traffic",
    "no follower responds to a request",
    describeViolations(avoidable, responses),
    `${responses.length} requests${tolerated}`,
  );
}

/**
 * Splits the responses from standbys into avoidable and unavoidable ones. A leader that restarts as
 * a standby gets requests until its health check fails, which no polling proxy can prevent.
 */
function splitFollowerResponses({ observation, lab, getEventTime }: EvaluationContext) {
  // The leader of the previous scenario may still be within its window.
  const windows = listLeaderTerms(lab.cluster, getEventTime).flatMap(({ node, fromMs }) => {
    const later = lab.cluster.timeline.events.filter(
      (event) => "node" in event && event.node === node && getEventTime(event) >= fromMs,
    );
    const end = later.find(({ kind }) => kind === "exited" || kind === "killed");
    const restart = later.find(({ kind }) => kind === "nodeStarted");
    if (end === undefined || restart === undefined) return [];
    return { fromMs: getEventTime(restart), toMs: getEventTime(end) + proxyLimits.reachMs };
  });
  const isInWindow = ({ fromMs, toMs }: RequestResult) =>
    windows.some((window) => toMs >= window.fromMs && fromMs <= window.toMs);
  const followers = observation.responses.filter(({ kind }) => kind === "follower");
  return {
    avoidable: followers.filter((response) => !isInWindow(response)),
    unavoidable: followers.filter(isInWindow),
  };
}

function requireLeaderResponses({ responses, protocols }: TrafficRecorder): Requirement {
  const failed = responses.filter(({ kind }) => kind !== "leader");
  const unanswered = protocols.filter(
    (protocol) => !responses.some((item) => item.protocol === protocol && item.kind === "leader"),
  );
  const violations = describeViolations(failed, responses);
  return requirement(
    "leader-responds",
    "the leader responds to every request",
    violations.length > 0
      ? violations
      : unanswered.map((item) => `no request over ${protocolNames[item]}`),
    `${responses.length} requests`,
  );
}

function failoverRequirements(context: EvaluationContext): readonly Requirement[] {
  const { observation, scenario, terms } = context;
  const [first, next] = terms;
  if (first === undefined || next === undefined)
    return [labFailure("no other node served within 30 s")];
  const waitMs = longestErrorWaitMs(context);
  const switchCounts = observation.protocols.map((protocol) =>
    countSwitches(sortResponses(observation.responses, protocol)),
  );
  const allowedSwitches = maxSwitches(observation);
  const switchSummary = `the responding node changed ${switchCounts.join(" and ")} times, at most ${allowedSwitches} allowed`;
  const errorSummary = `${failedRequests(observation).length} errors, the longest after ${Math.round(waitMs)} ms`;
  return [
    requirement(
      "reaches-new-leader",
      "clients reach the new leader",
      findLateProtocols(context),
      `${next.node} leads`,
    ),
    requirement(
      "single-leader",
      "requests are not spread over two leaders",
      switchCounts.some((count) => count > allowedSwitches) ? [switchSummary] : [],
      switchSummary,
    ),
    requirement(
      "fails-fast",
      "without a leader, requests fail instead of hanging",
      waitMs > proxyLimits.errorMs ? [errorSummary] : [],
      errorSummary,
    ),
    ...(scenario.closesStreams ? [requireStreamsClosed(context, first, next)] : []),
  ];
}

/** Returns, for each protocol, when a node other than the first leader first responded. */
function findFailoverTimes({ observation, terms }: EvaluationContext) {
  const oldLeader = terms[0]?.node;
  return observation.protocols.map((protocol) => ({
    protocol,
    atMs: sortResponses(observation.responses, protocol).find(
      ({ node }) => node !== undefined && node !== oldLeader,
    )?.toMs,
  }));
}

/** Lists the protocols on which clients reached the new leader too late, or never. */
function findLateProtocols(context: EvaluationContext): readonly string[] {
  return findFailoverTimes(context).flatMap(({ protocol, atMs }) => {
    if (atMs === undefined) return [`${protocol} never`];
    const afterMs = atMs - earliestDetectionMs(context);
    return afterMs > getReachLimitMs(context)
      ? [`${protocol} after ${Math.round(afterMs)} ms`]
      : [];
  });
}

const getReachLimitMs = ({ scenario: { skippedMs = 0 } }: EvaluationContext) =>
  proxyLimits.reachMs + skippedMs;

/** Returns the earliest time at which health checks could show that the first leader was replaced. */
function earliestDetectionMs({ terms, events, scenario, getEventTime }: EvaluationContext): number {
  const next = terms[1]?.fromMs ?? 0;
  if (scenario.closesStreams) return next;
  const oldLeader = terms[0]?.node;
  const end = events.find(
    (event) => (event.kind === "exited" || event.kind === "killed") && event.node === oldLeader,
  );
  return end === undefined ? next : Math.max(next, getEventTime(end));
}

/**
 * Allows two switches per election, because a proxy that relies on health checks may briefly return
 * to the old leader.
 */
function maxSwitches({ responses }: TrafficRecorder): number {
  const nodes = new Set(responses.flatMap(({ node }) => node ?? []));
  return Math.max(1, nodes.size - 1) * 2;
}

const failedRequests = ({ responses }: TrafficRecorder) =>
  responses.filter(({ kind }) => kind === "error" || kind === "hang");

/**
 * Returns the longest wait for an error. A leader that is partitioned from its database passes health
 * checks and holds requests itself, so there a wait counts only from the end of the partition.
 */
function longestErrorWaitMs({ observation, events, getEventTime }: EvaluationContext): number {
  const healed = events.find(({ kind }) => kind === "faultUndone");
  const sinceMs = healed === undefined ? observation.startMs : getEventTime(healed);
  return Math.max(
    0,
    ...failedRequests(observation).map(({ fromMs, toMs }) => toMs - Math.max(fromMs, sinceMs)),
  );
}

/**
 * Requires streams to the first leader to close promptly, and before it resumes if it was paused.
 * A stream that has had no message does not count: HAProxy retries such a call on the next leader,
 * where it rightly stays open. The requirement needs a started stream on each protocol.
 */
function requireStreamsClosed(
  context: EvaluationContext,
  first: LeaderTerm,
  next: LeaderTerm,
): Requirement {
  const { observation } = context;
  const streams = observation.streams.filter(({ messageCount }) => messageCount > 0);
  const lingeringStreams = listLingeringStreams(context, first, next);
  const silentProtocols = observation.protocols
    .filter((name) => observation.streams.some(({ protocol }) => protocol === name))
    .filter((name) => !streams.some(({ protocol }) => protocol === name))
    .map((name) => `nothing arrived on any stream over ${protocolNames[name]}`);
  if (silentProtocols.length > 0 && lingeringStreams.length === 0)
    return requireStreamsStarted(silentProtocols, "");
  return requirement(
    "closes-streams",
    "streams to the old leader are cut",
    lingeringStreams.map(({ name }) => `${name} stays open`),
    `${streams.length} streams`,
  );
}

/** Returns the started streams that were closed too late after the failover, or never. */
function listLingeringStreams(context: EvaluationContext, first: LeaderTerm, next: LeaderTerm) {
  const { observation, events, scenario, getEventTime } = context;
  const leaseEndMs = next.fromMs + (scenario.skippedMs ?? 0);
  const resumed = events.find((event) => event.kind === "resumed" && event.node === first.node);
  const streams = observation.streams.filter(({ messageCount }) => messageCount > 0);
  return streams.filter(({ protocol, endedMs }) => {
    const reached = findFailoverTimes(context).find((item) => item.protocol === protocol)?.atMs;
    const limitMs = Math.max(reached ?? 0, leaseEndMs) + proxyLimits.closeStreamsMs;
    const deadlineMs = resumed === undefined ? limitMs : Math.min(limitMs, getEventTime(resumed));
    return endedMs === undefined || endedMs > deadlineMs;
  });
}

function collectMeasures(context: EvaluationContext): readonly Measure[] {
  const { observation, terms, scenario } = context;
  const { responses } = observation;
  const unanswered = failedRequests(observation);
  const staleResponses = findStaleResponses(responses, terms);
  const times = staleResponses.map(({ fromMs }) => fromMs);
  const staleMs = times.length === 0 ? 0 : Math.max(...times) - Math.min(...times);
  const { avoidable, unavoidable } = splitFollowerResponses(context);
  const count = (name: string, value: number) => ({ name, value, unit: "count" }) as const;
  const time = (name: string, ms: number) => ({ name, value: Math.round(ms), unit: "ms" }) as const;
  const reached = scenario.isSteady === true ? [] : findFailoverTimes(context);
  return [
    count("requests", responses.length),
    {
      ...count("responses from a follower", avoidable.length + unavoidable.length),
      limit: unavoidable.length,
    },
    count("errors", unanswered.length),
    {
      ...time("longest wait for an error", longestErrorWaitMs(context)),
      limit: proxyLimits.errorMs,
    },
    count("responses from a replaced leader", staleResponses.length),
    time("time with responses from a replaced leader", staleMs),
    ...reached.flatMap(({ protocol, atMs }) => {
      if (atMs === undefined) return [];
      const waitedMs = Math.max(0, atMs - earliestDetectionMs(context));
      const name = `time to the new leader over ${protocolNames[protocol]}`;
      return [{ ...time(name, waitedMs), limit: getReachLimitMs(context) }];
    }),
  ];
}
