import type { ScenarioVerdict } from "@leaderlab/check-model";
import { type Clock, formatSeconds } from "@leaderlab/clock";
import type { TimelineEvent } from "@leaderlab/cluster-core";
import type { LabScenario } from "./lab-scenarios.ts";
import { getRestEndpoint, type ProxyLab } from "./proxy-lab.ts";
import { requestGetInfo } from "./requests.ts";

const sampleMs = 100;
const requestIntervalMs = 1000;
/** A stall of this length makes a healthy node miss a health check that runs every second. */
const maxStallMs = 1000;
/** A process that runs late for this share of the time cannot keep up with its nodes' work. */
const maxLateRatio = 0.4;
/** A takeover normally takes a second. If it takes this long, the scenario may not have waited for it. */
const maxTakeoverMs = 15_000;

/** Delays in this process's timers, or in its nodes' responses. */
export interface Stalls {
  readonly longestMs: number;
  /** The share of the elapsed time by which timers were late. */
  readonly lateRatio: number;
}

/** Starts measuring stalls. The returned function ends the measurement. */
export function measureStalls(clock: Clock): () => Stalls {
  const startMs = clock.now();
  let dueMs = startMs + sampleMs;
  let longestMs = 0;
  let totalMs = 0;
  const timer = clock.setTimer(sampleMs, () => {
    const lateMs = Math.max(0, clock.now() - dueMs);
    longestMs = Math.max(longestMs, lateMs);
    totalMs += lateMs;
    dueMs = clock.now() + sampleMs;
    timer.reset(sampleMs);
  });
  return () => {
    timer.cancel();
    return { longestMs, lateRatio: totalMs / Math.max(1, clock.now() - startMs) };
  };
}

/**
 * Like `measureStalls`, but also times requests that bypass the proxy and go straight to a leader
 * that the scenario does not disturb. Nodes can be slow even while timers fire on time.
 */
export function measureLab(
  lab: ProxyLab,
  { isSteady }: Pick<LabScenario, "isSteady">,
): () => Promise<Stalls> {
  const { cluster, clock } = lab;
  const stopTimers = measureStalls(clock);
  const stopController = new AbortController();
  const listLeaders = () => cluster.nodes.filter(({ state }) => state === "SERVER_ACTIVE");
  const disturbed = isSteady === true ? [] : listLeaders();
  const timeRequests = async () => {
    let slowestMs = 0;
    while (!stopController.signal.aborted) {
      const leader = listLeaders().find((node) => !disturbed.includes(node));
      if (leader !== undefined) {
        const { fromMs, toMs } = await requestGetInfo("rest", getRestEndpoint(lab, leader), clock);
        slowestMs = Math.max(slowestMs, toMs - fromMs);
      }
      await clock.sleep(requestIntervalMs, stopController.signal).catch(() => {});
    }
    return slowestMs;
  };
  const slowest = timeRequests();
  return async () => {
    stopController.abort();
    const { longestMs, lateRatio } = stopTimers();
    return { longestMs: Math.max(longestMs, await slowest), lateRatio };
  };
}

/**
 * Describes a failure of the lab itself, if there was one. Its nodes run in this process, so on a
 * busy machine they miss health checks and lose their leases through no fault of the proxy.
 */
export function explainLabFailure(
  { isSteady }: Pick<LabScenario, "isSteady">,
  events: readonly TimelineEvent[],
  { longestMs, lateRatio }: Stalls,
): string | undefined {
  if (longestMs >= maxStallMs || lateRatio >= maxLateRatio)
    return `this machine was too busy for its nodes, which stalled for up to ${formatSeconds(longestMs, 1)}`;
  // A scenario plans at most one failover, to another node, and does not disturb the new leader.
  const elections = events.filter((event) => event.kind === "elected");
  const [planned, unplanned] = elections.slice(isSteady === true ? 0 : 1);
  if (planned === undefined) return undefined;
  if (unplanned !== undefined) return `${unplanned.node} won an unplanned election`;
  const laterEvents = events
    .slice(events.indexOf(planned))
    .filter((event) => "node" in event && event.node === planned.node);
  if (laterEvents.some(({ kind }) => kind === "leadershipLost"))
    return `${planned.node} lost its leadership unplanned`;
  if (isSteady === true) return undefined;
  if (planned.node === elections[0]?.node)
    return `${planned.node} was elected again instead of a standby`;
  const serving = laterEvents.find(
    (event) => event.kind === "state" && event.state === "SERVER_ACTIVE",
  );
  const takeoverMs = (serving ?? planned).unixMs - planned.unixMs;
  return takeoverMs < maxTakeoverMs
    ? undefined
    : `${planned.node} needed ${formatSeconds(takeoverMs, 1)} to take over`;
}

/** Returns the lab failure that makes a verdict inconclusive, or undefined if there was none. */
export function findLabFailure({ demands }: Pick<ScenarioVerdict, "demands">): string | undefined {
  return demands.find(({ id }) => id === "lab-health")?.detail;
}
