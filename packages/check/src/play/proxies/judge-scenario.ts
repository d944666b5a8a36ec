import type { TimelineEvent } from "@leaderlab/cluster";
import type { Measure, ScenarioVerdict } from "../../model/check-report.ts";
import type { Answer } from "./answers.ts";
import type { LabScenario } from "./lab-scenarios.ts";
import { buildLanes } from "./lanes.ts";
import {
  countSwitches,
  eventClock,
  inOrder,
  type LeaderTerm,
  listLeaderTerms,
  staleAnswers,
} from "./leader-terms.ts";
import type { Observation } from "./observation.ts";
import type { ProxyLab } from "./proxy-lab.ts";
import { proxyLimits } from "./proxy-limits.ts";

type Demand = ScenarioVerdict["demands"][number];
type Stream = Observation["streams"][number];

/** A cluster, and what the clients of one proxy in front of it observed. */
interface ObservedCluster {
  readonly lab: ProxyLab;
  readonly seen: Observation;
}

interface JudgeContext extends ObservedCluster {
  readonly scenario: LabScenario;
  readonly terms: readonly LeaderTerm[];
  readonly timeOf: (event: TimelineEvent) => number;
}

/** Judges what clients saw in a scenario. */
export function judgeScenario(
  scenario: LabScenario,
  observed: ObservedCluster,
  subject: string,
): ScenarioVerdict {
  const { lab, seen } = observed;
  const timeOf = eventClock(lab.clock);
  const all = listLeaderTerms(lab.cluster, timeOf);
  // Ignore leaders from before the first request.
  const first = all.findLastIndex(({ fromMs }) => fromMs <= seen.beganMs);
  const terms = all.slice(Math.max(0, first));
  const context: JudgeContext = { ...observed, scenario, terms, timeOf };
  const demands = [
    ...(scenario.idleScale === undefined ? [followerDemand(seen)] : []),
    ...(scenario.isSteady === true ? steadyDemands(context) : failoverDemands(context)),
  ];
  return {
    scenario: scenario.title,
    subject,
    holds: demands.every(({ holds }) => holds),
    demands,
    measures: collectMeasures(context),
    lanes: buildLanes(lab.cluster, seen, { timeOf, terms }),
  };
}

/** Creates a requirement that holds if there are no violations. */
function demand(name: string, violations: readonly string[], otherwise: string): Demand {
  const holds = violations.length === 0;
  return { name, holds, detail: holds ? otherwise : violations.join(", ") };
}

/** Describes unexpected responses by their number and the first example. */
function describeViolations(wrong: readonly Answer[], all: readonly Answer[]): readonly string[] {
  const [first] = wrong;
  if (first === undefined) return [];
  const from = `${protocolName(first.protocol)} ${first.node ?? ""} ${first.detail}`.trim();
  return [`${wrong.length} of ${all.length} requests, first: ${from}`];
}

const protocolName = (protocol: Answer["protocol"]) => (protocol === "grpc" ? "gRPC" : "REST");

function followerDemand({ answers }: Observation): Demand {
  const followers = answers.filter(({ kind }) => kind === "follower");
  return demand(
    "no follower responds to a request",
    describeViolations(followers, answers),
    `${answers.length} requests`,
  );
}

function steadyDemands({ seen, scenario }: JudgeContext): readonly Demand[] {
  const { streams } = seen;
  const passed = streams.filter((stream) => !isRefusedWebSocket(stream));
  const silent = passed.filter(({ name, pieces }) => pieces === 0 && /state/i.test(name));
  const broken = passed.filter(({ endedMs }) => endedMs !== undefined);
  const all = `${streams.length} streams${passed.length < streams.length ? "; WebSockets are not passed" : ""}`;
  return [
    ...(scenario.idleScale === undefined ? [answerDemand(seen)] : []),
    demand(
      "streams deliver their first message at once",
      silent.map((stream) => `nothing arrived on ${describeStream(stream)}`),
      all,
    ),
    demand("idle streams stay open", broken.map(describeStream), all),
  ];
}

function answerDemand({ answers, protocols }: Observation): Demand {
  const failed = answers.filter(({ kind }) => kind !== "leader");
  const unanswered = protocols.filter(
    (protocol) => !answers.some((one) => one.protocol === protocol && one.kind === "leader"),
  );
  const violations = describeViolations(failed, answers);
  return demand(
    "the leader responds to every request",
    violations.length > 0
      ? violations
      : unanswered.map((one) => `no request over ${protocolName(one)}`),
    `${answers.length} requests`,
  );
}

/**
 * A refused WebSocket is tolerated: not every proxy supports them, and not every client needs them.
 */
function isRefusedWebSocket({ name, ending }: Stream): boolean {
  return name.startsWith("WebSocket") && /refused with status/.test(ending);
}

function describeStream({ name, ending }: Stream): string {
  return ending === "" ? name : `${name} (${ending.slice(0, 120)})`;
}

function failoverDemands(context: JudgeContext): readonly Demand[] {
  const { seen, scenario, terms } = context;
  const [first, next] = terms;
  if (first === undefined || next === undefined) {
    return [demand("the lab's cluster fails over", ["no other node served within 30 s"], "")];
  }
  const waitMs = longestDuration(failedRequests(seen));
  const counts = seen.protocols.map((protocol) => countSwitches(inOrder(seen.answers, protocol)));
  const allowed = maxSwitches(seen);
  const changes = `the responding node changed ${counts.join(" and ")} times, at most ${allowed} allowed`;
  const errors = `${failedRequests(seen).length} errors, the longest after ${Math.round(waitMs)} ms`;
  return [
    demand("clients reach the new leader", findLateProtocols(context), `${next.node} leads`),
    demand(
      "requests are not spread over two leaders",
      counts.some((count) => count > allowed) ? [changes] : [],
      changes,
    ),
    demand(
      "without a leader, requests fail instead of hanging",
      waitMs > proxyLimits.errorMs ? [errors] : [],
      errors,
    ),
    ...(scenario.cutsStreams ? [cutDemand(context, first, next)] : []),
  ];
}

/** Returns, for each protocol, when a node other than the first leader first responded. */
function reachedMs({ seen, terms }: Pick<JudgeContext, "seen" | "terms">) {
  const old = terms[0]?.node;
  return seen.protocols.map((protocol) => ({
    protocol,
    atMs: inOrder(seen.answers, protocol).find(({ node }) => node !== undefined && node !== old)
      ?.toMs,
  }));
}

/** Lists the protocols on which clients reached the new leader too late, or never. */
function findLateProtocols(context: JudgeContext): readonly string[] {
  return reachedMs(context).flatMap(({ protocol, atMs }) => {
    if (atMs === undefined) return [`${protocol} never`];
    const afterMs = atMs - earliestDetectionMs(context);
    return afterMs > proxyLimits.reachMs ? [`${protocol} after ${Math.round(afterMs)} ms`] : [];
  });
}

/**
 * Returns the earliest time at which health checks alone could reveal that the first leader was
 * replaced.
 */
function earliestDetectionMs({ terms, lab, scenario, timeOf }: JudgeContext): number {
  const next = terms[1]?.fromMs ?? 0;
  if (scenario.cutsStreams) return next;
  const old = terms[0]?.node;
  const end = lab.cluster.timeline.events.find(
    (event) => (event.kind === "exited" || event.kind === "killed") && event.node === old,
  );
  return end === undefined ? next : Math.max(next, timeOf(end));
}

/**
 * Allows two switches per election, because a proxy that relies on health checks may briefly return
 * to the old leader.
 */
function maxSwitches({ answers }: Observation): number {
  const nodes = new Set(answers.flatMap(({ node }) => node ?? []));
  return Math.max(1, nodes.size - 1) * 2;
}

const failedRequests = ({ answers }: Observation) =>
  answers.filter(({ kind }) => kind === "error" || kind === "hang");

function longestDuration(answers: readonly Answer[]): number {
  return answers.reduce((longest, { fromMs, toMs }) => Math.max(longest, toMs - fromMs), 0);
}

/**
 * Requires streams to the first leader to close promptly, and before it resumes if it was paused.
 */
function cutDemand(context: JudgeContext, first: LeaderTerm, next: LeaderTerm): Demand {
  const { seen, lab, timeOf } = context;
  const resumed = lab.cluster.timeline.events.find(
    (event) => event.kind === "resumed" && event.node === first.node,
  );
  const kept = seen.streams.filter(({ protocol, endedMs }) => {
    const reached = reachedMs(context).find((one) => one.protocol === protocol)?.atMs;
    const limitMs = (reached ?? next.fromMs) + proxyLimits.cutMs;
    const latest = resumed === undefined ? limitMs : Math.min(limitMs, timeOf(resumed));
    return endedMs === undefined || endedMs > latest;
  });
  return demand(
    "streams to the old leader are cut",
    kept.map(({ name }) => `${name} stays open`),
    `${seen.streams.length} streams`,
  );
}

function collectMeasures(context: JudgeContext): readonly Measure[] {
  const { seen, terms, scenario } = context;
  const { answers } = seen;
  const unanswered = failedRequests(seen);
  const stale = staleAnswers(answers, terms);
  const times = stale.map(({ fromMs }) => fromMs);
  const staleMs = times.length === 0 ? 0 : Math.max(...times) - Math.min(...times);
  const followers = answers.filter(({ kind }) => kind === "follower").length;
  const count = (name: string, value: number) => ({ name, value, unit: "count" }) as const;
  const time = (name: string, value: number) => {
    return { name, value: Math.round(value), unit: "ms" } as const;
  };
  const reached = scenario.isSteady === true ? [] : reachedMs(context);
  return [
    count("requests", answers.length),
    { ...count("responses from a follower", followers), limit: 0 },
    count("errors", unanswered.length),
    {
      ...time("longest wait for an error", longestDuration(unanswered)),
      limit: proxyLimits.errorMs,
    },
    count("responses from a replaced leader", stale.length),
    time("time with responses from a replaced leader", staleMs),
    ...reached.flatMap(({ protocol, atMs }) => {
      if (atMs === undefined) return [];
      const waited = Math.max(0, atMs - earliestDetectionMs(context));
      const name = `time to the new leader over ${protocolName(protocol)}`;
      return [{ ...time(name, waited), limit: proxyLimits.reachMs }];
    }),
  ];
}
