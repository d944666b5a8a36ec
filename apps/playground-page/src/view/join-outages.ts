import type { Outage } from "@leaderlab/cluster/state";

/** Shorter outages stay apart, because a cluster that fails every other request is not down. */
const minLongOutageMs = 10_000;
const maxRespiteMs = 250;

/**
 * Joins a long outage with the next if service returned only for an instant, as when a leader that is
 * shutting down answers the requests that were hanging.
 */
export function joinOutages(outages: readonly Outage[]): readonly Outage[] {
  const joined: Outage[] = [];
  for (const [index, outage] of outages.entries()) {
    const { fromMs = 0, toMs = 0 } = outages[index - 1] ?? {};
    const continuesLast = toMs - fromMs >= minLongOutageMs && outage.fromMs - toMs <= maxRespiteMs;
    joined.push(continuesLast ? { ...(joined.pop() as Outage), toMs: outage.toMs } : outage);
  }
  return joined;
}
