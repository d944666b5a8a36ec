import type { ScenarioVerdict } from "@leaderlab/check-model";
import { type Clock, poll } from "@leaderlab/clock";
import { addInvoices, loseWrite } from "./app-traffic.ts";
import { evaluateScenario } from "./evaluate-scenario.ts";
import { measureLab, type Stalls } from "./lab-health.ts";
import { type LabScenario, waitForLeader } from "./lab-scenarios.ts";
import type { ProxyEndpoints } from "./proxy-endpoints.ts";
import { ProxyError } from "./proxy-error.ts";
import { getRestEndpoint, type ProxyLab } from "./proxy-lab.ts";
import { allStreams, idleStreams, stateStreams } from "./streams.ts";
import { TrafficRecorder } from "./traffic-recorder.ts";

interface PlayOptions {
  readonly lab: ProxyLab;
  readonly endpoints: ProxyEndpoints;
  /** The proxy's name in reports. */
  readonly subject: string;
  /** The last event of the previous scenario on this cluster, or 0 if the cluster is new. */
  readonly previousSeq: number;
  /** The longest stall since the previous scenario began. The proxy may still be reacting to it. */
  readonly earlierStallMs: number;
  readonly isFirstRun: boolean | undefined;
  readonly signal: AbortSignal | undefined;
}

const streamStartTimeoutMs = 10_000;

/** Runs a scenario, and evaluates what the proxy's clients see. */
export async function playScenario(
  scenario: LabScenario,
  { lab, endpoints, subject, previousSeq, earlierStallMs, isFirstRun, signal }: PlayOptions,
): Promise<ScenarioVerdict> {
  const { clock, cluster } = lab;
  const leader = await waitForLeader(lab, signal);
  const afterSeq = cluster.timeline.events.at(-1)?.seq ?? 0;
  const stopMeasuring = measureLab(lab, scenario);
  const observation = new TrafficRecorder(endpoints, clock, signal);
  let stalls: Stalls;
  try {
    if (scenario.idleScale === undefined) observation.start({ backsOff: true });
    const steadyStreams = scenario.idleScale === undefined ? allStreams : idleStreams;
    observation.openStreams(scenario.isSteady === true ? steadyStreams : stateStreams, () =>
      addInvoices({ protocol: "rest", endpoint: getRestEndpoint(lab, leader), clock, signal }),
    );
    const haveStarted = () =>
      observation.streams.every(({ messageCount, endedMs }) => messageCount > 0 || endedMs);
    // Only a stream that has reached the leader before the fault can show whether it is closed.
    if (scenario.closesStreams)
      await poll(clock, haveStarted, { timeoutMs: streamStartTimeoutMs, signal });
    await scenario.run({ lab, observation, leader, afterSeq, signal });
  } finally {
    await observation.stop();
    const { longestMs, lateRatio } = await stopMeasuring();
    stalls = { longestMs: Math.max(longestMs, earlierStallMs), lateRatio };
  }
  // Only the steady state has made app calls. Its lost write comes after all other traffic, because a
  // proxy may take a node out of service when a connection to it breaks.
  for (const target of observation.targets) {
    const carriesWrites = observation.appCalls.some(
      ({ kind, protocol, problem }) =>
        kind === "writes" && protocol === target.protocol && !problem,
    );
    if (carriesWrites)
      observation.lostWriteExecutions.set(target.protocol, await loseWrite(target, lab.seenCalls));
  }
  signal?.throwIfAborted();
  const observed = { lab, observation, stalls, afterSeq, previousSeq, isFirstRun };
  return evaluateScenario(scenario, observed, subject);
}

/**
 * Resolves with whether the leader answers `count` requests in a row on each protocol in time. With
 * `sendsBurst`, the first of them are sent at once, so that a proxy that already routes causes no wait.
 */
export async function waitForLeaderRouting(
  endpoints: ProxyEndpoints,
  clock: Clock,
  {
    sendsBurst = false,
    ...options
  }: Parameters<TrafficRecorder["until"]>[1] & { readonly sendsBurst?: boolean },
): Promise<boolean> {
  if (endpoints.grpc === undefined && endpoints.rest === undefined) {
    throw new ProxyError("the proxy listens for neither gRPC nor REST");
  }
  const recorder = new TrafficRecorder(endpoints, clock, options.signal);
  recorder.start();
  for (let sent = 1; sendsBurst && sent < (options.count ?? 1); sent++) recorder.sendNow();
  return recorder.until(({ kind }) => kind === "leader", options).finally(() => recorder.stop());
}
