import type { TimelineEvent } from "@leaderlab/cluster";
import type { Measure, ScenarioVerdict } from "../../model/check-report.ts";
import type { Answer } from "./answers.ts";
import type { LabScenario } from "./lab-scenarios.ts";
import { lanesOf } from "./lanes.ts";
import type { Observation } from "./observation.ts";
import type { ProxyLab } from "./proxy-lab.ts";
import { proxyLimits } from "./proxy-limits.ts";
import {
  eventClock,
  inOrder,
  type LeaderTerm,
  leaderTermsOf,
  staleAnswers,
  switchesOf,
} from "./scenario-facts.ts";

type Demand = ScenarioVerdict["demands"][number];
type Stream = Observation["streams"][number];

/** A cluster, and what the clients of one proxy in front of it saw. */
interface JudgedStage {
  readonly lab: ProxyLab;
  readonly seen: Observation;
}

interface Judged extends JudgedStage {
  readonly scenario: LabScenario;
  readonly terms: readonly LeaderTerm[];
  readonly timeOf: (event: TimelineEvent) => number;
}

/** Judges what clients saw in a scenario. */
export function judgeScenario(
  scenario: LabScenario,
  stage: JudgedStage,
  subject: string,
): ScenarioVerdict {
  const { lab, seen } = stage;
  const timeOf = eventClock(lab.clock);
  const all = leaderTermsOf(lab.cluster, timeOf);
  // Nothing before the first request counts.
  const first = all.findLastIndex(({ fromMs }) => fromMs <= seen.beganMs);
  const terms = all.slice(Math.max(0, first));
  const judged: Judged = { ...stage, scenario, terms, timeOf };
  const demands = [
    ...(scenario.idleScale === undefined ? [followerDemand(seen)] : []),
    ...(scenario.isSteady === true ? steadyDemands(judged) : failoverDemands(judged)),
  ];
  return {
    scenario: scenario.title,
    subject,
    holds: demands.every(({ holds }) => holds),
    demands,
    measures: measuresOf(judged),
    lanes: lanesOf(lab.cluster, seen, { timeOf, terms }),
  };
}

/** A demand that holds when nothing is against it. */
function demand(name: string, offences: readonly string[], otherwise: string): Demand {
  const holds = offences.length === 0;
  return { name, holds, detail: holds ? otherwise : offences.join(", ") };
}

/** The number of answers that should not have been, and the first of them. */
function offending(wrong: readonly Answer[], all: readonly Answer[]): readonly string[] {
  const [first] = wrong;
  if (first === undefined) return [];
  const from = `${nameOf(first.protocol)} ${first.node ?? ""} ${first.detail}`.trim();
  return [`${wrong.length} of ${all.length} requests, first: ${from}`];
}

const nameOf = (protocol: Answer["protocol"]) => (protocol === "grpc" ? "gRPC" : "REST");

function followerDemand({ answers }: Observation): Demand {
  const followers = answers.filter(({ kind }) => kind === "follower");
  return demand(
    "no follower responds to a request",
    offending(followers, answers),
    `${answers.length} requests`,
  );
}

function steadyDemands({ seen, scenario }: Judged): readonly Demand[] {
  const { streams } = seen;
  const passed = streams.filter((stream) => !isRefusedWebSocket(stream));
  const silent = passed.filter(({ name, pieces }) => pieces === 0 && /state/i.test(name));
  const broken = passed.filter(({ endedMs }) => endedMs !== undefined);
  const all = `${streams.length} streams${passed.length < streams.length ? "; WebSockets are not passed" : ""}`;
  return [
    ...(scenario.idleScale === undefined ? [answerDemand(seen)] : []),
    demand(
      "streams deliver their first message at once",
      silent.map((stream) => `nothing arrived on ${withEnding(stream)}`),
      all,
    ),
    demand("idle streams stay open", broken.map(withEnding), all),
  ];
}

function answerDemand({ answers, protocols }: Observation): Demand {
  const failed = answers.filter(({ kind }) => kind !== "leader");
  const unanswered = protocols.filter(
    (protocol) => !answers.some((one) => one.protocol === protocol && one.kind === "leader"),
  );
  const offences = offending(failed, answers);
  return demand(
    "the leader responds to every request",
    offences.length > 0 ? offences : unanswered.map((one) => `no request over ${nameOf(one)}`),
    `${answers.length} requests`,
  );
}

/** Not every proxy passes WebSockets, and not every client needs them. */
function isRefusedWebSocket({ name, ending }: Stream): boolean {
  return name.startsWith("WebSocket") && /refused with status/.test(ending);
}

function withEnding({ name, ending }: Stream): string {
  return ending === "" ? name : `${name} (${ending.slice(0, 120)})`;
}

function failoverDemands(judged: Judged): readonly Demand[] {
  const { seen, scenario, terms } = judged;
  const [first, next] = terms;
  if (first === undefined || next === undefined) {
    return [demand("the lab's cluster fails over", ["no other node served within 30 s"], "")];
  }
  const waitMs = longestOf(unansweredIn(seen));
  const counts = seen.protocols.map((protocol) => switchesOf(inOrder(seen.answers, protocol)));
  const most = mostSwitches(seen);
  const changes = `the responding node changed ${counts.join(" and ")} times, at most ${most} allowed`;
  const errors = `${unansweredIn(seen).length} errors, the longest after ${Math.round(waitMs)} ms`;
  return [
    demand("clients reach the new leader", lateIn(judged), `${next.node} leads`),
    demand(
      "requests are not spread over two leaders",
      counts.some((count) => count > most) ? [changes] : [],
      changes,
    ),
    demand(
      "without a leader, requests fail instead of hanging",
      waitMs > proxyLimits.errorMs ? [errors] : [],
      errors,
    ),
    ...(scenario.cutsStreams ? [cutDemand(judged, first, next)] : []),
  ];
}

/** When clients of each protocol first got an answer from another node than the first leader. */
function reachedMs({ seen, terms }: Pick<Judged, "seen" | "terms">) {
  const old = terms[0]?.node;
  return seen.protocols.map((protocol) => ({
    protocol,
    atMs: inOrder(seen.answers, protocol).find(({ node }) => node !== undefined && node !== old)
      ?.toMs,
  }));
}

/** A replaced leader that still serves may still respond; at the latest, it gets no traffic once it is gone. */
function lateIn(judged: Judged): readonly string[] {
  return reachedMs(judged).flatMap(({ protocol, atMs }) => {
    if (atMs === undefined) return [`${protocol} never`];
    const afterMs = atMs - mayBeReachedMs(judged);
    return afterMs > proxyLimits.reachMs ? [`${protocol} after ${Math.round(afterMs)} ms`] : [];
  });
}

/** When a proxy that only checks nodes can first know that the first leader has been replaced. */
function mayBeReachedMs({ terms, lab, scenario, timeOf }: Judged): number {
  const next = terms[1]?.fromMs ?? 0;
  if (scenario.cutsStreams) return next;
  const old = terms[0]?.node;
  const end = lab.cluster.timeline.events.find(
    (event) => (event.kind === "exited" || event.kind === "killed") && event.node === old,
  );
  return end === undefined ? next : Math.max(next, timeOf(end));
}

/** For each election a switch to the next leader and back once: a proxy that only checks nodes may find the old one again. */
function mostSwitches({ answers }: Observation): number {
  const nodes = new Set(answers.flatMap(({ node }) => node ?? []));
  return Math.max(1, nodes.size - 1) * 2;
}

const unansweredIn = ({ answers }: Observation) =>
  answers.filter(({ kind }) => kind === "error" || kind === "hang");

function longestOf(answers: readonly Answer[]): number {
  return answers.reduce((longest, { fromMs, toMs }) => Math.max(longest, toMs - fromMs), 0);
}

/** Streams to the first leader must end soon, and before it resumes when it was stopped. */
function cutDemand(judged: Judged, first: LeaderTerm, next: LeaderTerm): Demand {
  const { seen, lab, timeOf } = judged;
  const resumed = lab.cluster.timeline.events.find(
    (event) => event.kind === "resumed" && event.node === first.node,
  );
  const kept = seen.streams.filter(({ protocol, endedMs }) => {
    const reached = reachedMs(judged).find((one) => one.protocol === protocol)?.atMs;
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

function measuresOf(judged: Judged): readonly Measure[] {
  const { seen, terms, scenario } = judged;
  const { answers } = seen;
  const unanswered = unansweredIn(seen);
  const stale = staleAnswers(answers, terms);
  const times = stale.map(({ fromMs }) => fromMs);
  const staleMs = times.length === 0 ? 0 : Math.max(...times) - Math.min(...times);
  const followers = answers.filter(({ kind }) => kind === "follower").length;
  const count = (name: string, value: number) => ({ name, value, unit: "count" }) as const;
  const time = (name: string, value: number) => {
    return { name, value: Math.round(value), unit: "ms" } as const;
  };
  const reached = scenario.isSteady === true ? [] : reachedMs(judged);
  return [
    count("requests", answers.length),
    { ...count("responses from a follower", followers), limit: 0 },
    count("errors", unanswered.length),
    { ...time("longest wait for an error", longestOf(unanswered)), limit: proxyLimits.errorMs },
    count("responses from a replaced leader", stale.length),
    time("time with responses from a replaced leader", staleMs),
    ...reached.flatMap(({ protocol, atMs }) => {
      if (atMs === undefined) return [];
      const waited = Math.max(0, atMs - mayBeReachedMs(judged));
      const name = `time to the new leader over ${nameOf(protocol)}`;
      return [{ ...time(name, waited), limit: proxyLimits.reachMs }];
    }),
  ];
}
