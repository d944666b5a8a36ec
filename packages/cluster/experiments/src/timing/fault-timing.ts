import { ScenarioError } from "@leaderlab/cluster-core/formats";
import { readLeaderSettings } from "@leaderlab/lnd-node";
import {
  computeTimings,
  type ElectionSettings,
  failedCheckDurations,
  fixedTimes,
  grantedTtlMs,
  handoverOptions,
  keepAliveMs,
  type TimingSettings,
  timingOf,
  withSimulatedShutdown,
} from "@leaderlab/lnd-timing";
import { scenarioCluster } from "../scenarios/run-scenario.ts";
import type { Scenario } from "../scenarios/scenario.ts";
import { findRelease } from "../scenarios/scenario-flags.ts";
import type { CyclePoint, RunPlan } from "./run-plans.ts";

/** When the cycles began in a run without the fault, in timeline milliseconds. */
export interface CycleOrigins {
  /** When the steps before the fault ended. */
  readonly readyMs: number;
  /** When the node that the fault hits sends one of its keep-alives. */
  readonly keepAliveAtMs: number;
  /** The node that serves, and since when. */
  readonly leader: string;
  readonly servingMs: number;
  /** When it reached RPC_ACTIVE. Its health checks count from then. */
  readonly checksFromMs: number;
}

/** The waits that bring a fault to the planned point of the cycles. */
export interface FaultTiming {
  /** From the end of the steps before the fault to the fault. */
  readonly delayMs: number;
  /** How much later than the earliest possible moment that is. */
  readonly shiftMs: number;
  /** How much longer a successor must have been a standby. */
  readonly extraStandbyMs: number;
  /**
   * From the fault to the last moment at which a client's call still prolongs the shutdown after a
   * failed health check. Infinity if the leader never checks, or if its data is not in etcd.
   */
  readonly lastCallMs: number;
}

/** Returns the election settings of a scenario's first node. */
export function readElectionSettings(scenario: Scenario): ElectionSettings {
  const { lndFlags, ttl } = scenarioCluster(scenario);
  const flags = [`--cluster.leader-session-ttl=${ttl}`, ...(lndFlags?.(0) ?? [])];
  const flagValues = Object.fromEntries(flags.map((flag) => flag.slice(2).split("=")));
  try {
    const { sessionTtlSeconds, leaderCheck } = readLeaderSettings(
      undefined,
      {
        ...flagValues,
        ...(scenario.handover && handoverOptions),
      },
      findRelease(flags),
    );
    return { ttlSeconds: sessionTtlSeconds, leaderCheck, watchdog: scenario.watchdog ?? false };
  } catch (error) {
    throw new ScenarioError((error as Error).message);
  }
}

/** The search does not wait for a health check that is rarer than this. */
const maxIntervalMs = 3_600_000;

/**
 * Returns the distance to keep from an edge: a small share of the figure at stake. Real programs
 * are less punctual than simulated ones, and a fault on the wrong side of an edge is harmless.
 */
function marginMs(atStakeMs: number): number {
  return Math.min(2000, Math.max(20, 0.025 * atStakeMs));
}

const modulo = (value: number, period: number) => ((value % period) + period) % period;

/** Computes when a fault must begin, at least `warmUpMs` after the cluster has become ready. */
export function timeFault(
  settings: TimingSettings,
  plan: RunPlan,
  origins: CycleOrigins,
  warmUpMs: number,
): FaultTiming {
  const { etcdLatencyMs = 0, leaderCheck } = settings;
  const { intervalMs, attempts } = leaderCheck;
  const overlapMs = timingOf(computeTimings(withSimulatedShutdown(settings)), "overlapCut").maxMs;
  const periodMs = keepAliveMs(settings);
  const toOffset = (point: CyclePoint, cycleMs: number, afterMs: number, beforeMs: number) => {
    if (point === "after") return Math.min(cycleMs / 4, afterMs);
    return point === "before" ? cycleMs - Math.min(cycleMs / 4, beforeMs) : point * cycleMs;
  };
  const leaseMarginMs = marginMs(grantedTtlMs(settings));
  const sinceKeepAliveMs = toOffset(plan.keepAlive, periodMs, leaseMarginMs, marginMs(overlapMs));
  const checkMarginMs = marginMs(Math.min(overlapMs, intervalMs) / 5);
  // A check has only passed once etcd has sent its response.
  const sinceCheckMs =
    toOffset(plan.check, intervalMs, checkMarginMs, marginMs(intervalMs)) +
    (plan.check === "after" ? etcdLatencyMs / 2 : 0);

  const earliestMs = Math.max(origins.readyMs, origins.servingMs) + warmUpMs;
  const untilKeepAlivePoint = (fromMs: number) =>
    modulo(origins.keepAliveAtMs + sinceKeepAliveMs - fromMs, periodMs);
  const isChecking = attempts > 0 && intervalMs <= maxIntervalMs;
  const untilCheckPointMs = isChecking
    ? modulo(origins.checksFromMs + sinceCheckMs - earliestMs, intervalMs)
    : 0;
  const remainderMs = untilKeepAlivePoint(earliestMs + untilCheckPointMs);
  const isSuccessor = plan.leader === "successor";
  // The first leader's cycles have a fixed offset, so its fault waits for the keep-alive point,
  // unless it has to come before the check.
  const waitsForKeepAlive = !isSuccessor && !(isChecking && plan.check === "before");
  const shiftMs = Math.round(untilCheckPointMs + (waitsForKeepAlive ? remainderMs : 0));
  const faultMs = earliestMs + shiftMs;
  const untilCheckMs = modulo(origins.checksFromMs - faultMs, intervalMs);
  const readMs = settings.database === "postgres" ? Infinity : fixedTimes.databaseTimeoutMs;
  const serverStopMs = failedCheckDurations(settings).unreachableMs + readMs;
  return {
    delayMs: faultMs - origins.readyMs,
    shiftMs,
    extraStandbyMs: isSuccessor ? remainderMs : 0,
    lastCallMs: untilCheckMs + serverStopMs - Math.max(100, marginMs(overlapMs / 2)),
  };
}
