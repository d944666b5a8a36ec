import { type Clock, formatSeconds } from "@leaderlab/clock";
import type { TimelineEvent } from "@leaderlab/cluster";
import type { ScenarioVerdict } from "../../model/check-report.ts";
import type { LabScenario } from "./lab-scenarios.ts";

const sampleMs = 100;
/** A stall of this length makes a healthy node miss a typical health check. */
const maxStallMs = 2000;
/** A process that runs late for this share of the time cannot keep up with its nodes' work. */
const maxLateRatio = 0.4;
/** A takeover needs about a second. After one this slow, a scenario may have moved on without the successor. */
const maxTakeoverMs = 15_000;

/** How late this process ran its timers. */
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
 * Says what went wrong in the lab itself, if anything. Its nodes run in this process, so on a busy
 * machine they miss health checks and lose their leases, which no proxy can hide.
 */
export function explainLabFailure(
  { isSteady }: Pick<LabScenario, "isSteady">,
  events: readonly TimelineEvent[],
  { longestMs, lateRatio }: Stalls,
): string | undefined {
  if (longestMs >= maxStallMs || lateRatio >= maxLateRatio)
    return `this machine was too busy for its nodes, which stalled for up to ${formatSeconds(longestMs, 1)}`;
  const terms = events
    .filter((event) => event.kind === "state")
    .filter(({ state }) => state === "SERVER_ACTIVE");
  // A scenario replaces the leader at most once, and leaves the last one alone.
  const [last, unplanned] = terms.slice(isSteady === true ? 0 : 1);
  if (last === undefined) return undefined;
  const elected = events.findLast((event) => event.kind === "elected" && event.node === last.node);
  const takeoverMs = last.unixMs - (elected ?? last).unixMs;
  if (isSteady !== true && takeoverMs >= maxTakeoverMs)
    return `${last.node} needed ${formatSeconds(takeoverMs, 1)} to take over`;
  const wasDeposed = events
    .slice(events.indexOf(last))
    .some((event) => event.kind === "leadershipLost" && event.node === last.node);
  return wasDeposed || unplanned !== undefined
    ? `${last.node} lost its leadership outside the scenario's plan`
    : undefined;
}

/** Returns why a scenario says nothing about its proxy, or undefined if its verdict stands. */
export function findLabFailure({ demands }: Pick<ScenarioVerdict, "demands">): string | undefined {
  return demands.find(({ id }) => id === "lab-health")?.detail;
}
