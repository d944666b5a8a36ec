import type { Clock } from "@leaderlab/clock";
import { withDeadline } from "@leaderlab/election";
import type { HealthCheckConfig } from "../config/lnd-config.ts";
import type { Log } from "../log/log.ts";
import type { LeaderElector } from "./leader-elector.ts";

export interface HealthCheckDeps {
  readonly elector: LeaderElector;
  readonly clock: Clock;
  readonly log: Log;
  /** Stops the checks. */
  readonly signal: AbortSignal;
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
  const { clock, log, signal } = deps;
  const { intervalMs } = config;
  if (config.attempts === 0) return "stopped";
  try {
    for (let dueMs = clock.now() + intervalMs; ; ) {
      await clock.sleep(dueMs - clock.now(), signal);
      // Like Go's ticker, keep to a fixed grid, and make up for at most one missed tick.
      const lateMs = Math.max(0, clock.now() - dueMs);
      if (intervalMs > 0) dueMs += (Math.floor(lateMs / intervalMs) + 1) * intervalMs;
      if (await confirmLeadership(config, deps)) continue;
      log("CRT", "SRVR", `Health check: leader status failed after ${config.attempts} calls`);
      return "lost";
    }
  } catch (error) {
    if (signal.aborted) return "stopped";
    throw error;
  }
}

async function confirmLeadership(
  config: HealthCheckConfig,
  deps: HealthCheckDeps,
): Promise<boolean> {
  const { clock, signal } = deps;
  for (let attempt = 1; attempt <= config.attempts; attempt++) {
    if (await isLeader(config.timeoutMs, deps)) return true;
    if (attempt < config.attempts) await clock.sleep(config.backoffMs, signal);
  }
  return false;
}

/** Makes one attempt. Another leader, an error and a timeout all count as failure. */
async function isLeader(timeoutMs: number, deps: HealthCheckDeps): Promise<boolean> {
  const { elector, clock, log, signal } = deps;
  try {
    const isCurrentLeader = await withDeadline(
      clock,
      timeoutMs,
      (deadline) => elector.isLeader(deadline),
      signal,
    );
    if (!isCurrentLeader) log("DBG", "SRVR", "Not the current leader");
    return isCurrentLeader;
  } catch (error) {
    if (signal.aborted) throw error;
    return false;
  }
}
