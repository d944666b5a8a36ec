import type { Clock } from "@leaderlab/clock";
import { EtcdClientError, withDeadline } from "@leaderlab/election-core";
import type { HealthCheckConfig } from "../config/lnd-config.ts";
import type { Log } from "../log/log.ts";
import type { LeaderElector } from "./leader-elector.ts";

/** How one attempt of the leader check ended. */
export type LeaderCheckOutcome = "leader" | "notLeader" | "timeout" | "error";

/** The leader check entered a state. */
export interface LeaderCheckEvent {
  readonly state: "waiting" | "checking" | "failed" | "off";
  /** How long the wait lasts, or the attempt may take. */
  readonly delayMs?: number;
  /** How the attempt that just finished went. */
  readonly outcome?: LeaderCheckOutcome;
}

export interface HealthCheckDeps {
  readonly elector: LeaderElector;
  readonly clock: Clock;
  readonly log: Log;
  /** Stops the checks. */
  readonly signal: AbortSignal;
  readonly onEvent?: ((event: LeaderCheckEvent) => void) | undefined;
}

/**
 * Periodically queries etcd to confirm that this node is still the leader. Resolves with "lost"
 * once all attempts of a check have failed, and the node must then shut down. Nothing else makes a
 * leader step down, because lnd does not react to losing its lease. Mirrors: lnd
 * healthcheck.Observation.
 */
export async function watchLeadership(
  config: HealthCheckConfig,
  deps: HealthCheckDeps,
): Promise<"lost" | "stopped"> {
  const { clock, log, signal, onEvent } = deps;
  const { intervalMs } = config;
  if (config.attempts === 0) return "stopped";
  try {
    onEvent?.({ state: "waiting", delayMs: intervalMs });
    for (let dueMs = clock.now() + intervalMs; ;) {
      await clock.sleep(dueMs - clock.now(), signal);
      // Like Go's ticker, keep to a fixed grid, and make up for at most one missed tick.
      const lateMs = Math.max(0, clock.now() - dueMs);
      if (intervalMs > 0) dueMs += (Math.floor(lateMs / intervalMs) + 1) * intervalMs;
      const outcome = await confirmLeadership(config, deps);
      if (outcome === "leader") {
        onEvent?.({ state: "waiting", delayMs: Math.max(0, dueMs - clock.now()), outcome });
        continue;
      }
      onEvent?.({ state: "failed", outcome });
      log("CRT", "SRVR", `Health check: leader status failed after ${config.attempts} calls`);
      return "lost";
    }
  } catch (error) {
    if (!signal.aborted) throw error;
    onEvent?.({ state: "off" });
    return "stopped";
  }
}

/** Returns the outcome of the first attempt that succeeds, or else of the last one. */
async function confirmLeadership(
  config: HealthCheckConfig,
  deps: HealthCheckDeps,
): Promise<LeaderCheckOutcome> {
  const { clock, signal, onEvent } = deps;
  let outcome: LeaderCheckOutcome = "error";
  for (let attempt = 1; attempt <= config.attempts; attempt++) {
    onEvent?.({ state: "checking", delayMs: config.timeoutMs });
    outcome = await checkLeader(config.timeoutMs, deps);
    if (outcome === "leader" || attempt === config.attempts) break;
    onEvent?.({ state: "waiting", delayMs: config.backoffMs, outcome });
    await clock.sleep(config.backoffMs, signal);
  }
  return outcome;
}

/** Makes one attempt. Another leader, an error and a timeout all count as failure. */
async function checkLeader(timeoutMs: number, deps: HealthCheckDeps): Promise<LeaderCheckOutcome> {
  const { elector, clock, log, signal } = deps;
  try {
    const isCurrentLeader = await withDeadline(
      clock,
      timeoutMs,
      (deadline) => elector.isLeader(deadline),
      signal,
    );
    if (isCurrentLeader) return "leader";
    log("DBG", "SRVR", "Not the current leader");
    return "notLeader";
  } catch (error) {
    if (signal.aborted) throw error;
    const isTimeout = error instanceof EtcdClientError && error.code === "DEADLINE_EXCEEDED";
    return isTimeout ? "timeout" : "error";
  }
}
