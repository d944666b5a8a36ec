import {
  assumesFence,
  handoverFlags,
  hasHandover,
  minWatchdogTtlSeconds,
} from "@leaderlab/lnd-timing";
import { findLastEntry, hasWatchdog, type LndSettings } from "../deployment/lnd-settings.ts";
import type { ClusterGuard } from "../deployment/watchdog.ts";
import { getSessionTtl } from "./session-ttl.ts";

/**
 * Returns how to simulate these nodes, with the same assumptions as `leaderlab timing`. Returns
 * undefined unless all of them run under the watchdog.
 */
export function findClusterGuard(nodes: readonly LndSettings[]): ClusterGuard | undefined {
  if (nodes.length === 0 || !nodes.every(hasWatchdog)) return undefined;
  // The watchdog would kill these nodes at every start. ROUTE003 reports that once.
  if (nodes.some(({ effective }) => getSessionTtl(effective?.flags) < minWatchdogTtlSeconds))
    return undefined;
  const isPostgres = nodes.every(
    ({ entries }) => findLastEntry(entries, "db.backend")?.value === "postgres",
  );
  const settings = {
    watchdog: true,
    handover: nodes.every(startsWithHandover),
    database: isPostgres ? "postgres" : "etcd",
  } as const;
  return { watchdog: true, fence: assumesFence(settings), handover: hasHandover(settings) };
}

/** An lnd that is too old for the handover's flags does not start, and `flags` then lacks them. */
const startsWithHandover = ({ effective }: LndSettings) =>
  effective?.guard.hasHandover && handoverFlags.every((flag) => effective.flags.includes(flag));
