import { formatSeconds } from "@leaderlab/clock";
import type { EtcdSample } from "@leaderlab/cluster/memory";
import type { LaneSpan, TimelineLane } from "../view/lanes.ts";

/** A session renews its lease right after the grant. A span shorter than this is left out. */
const minSpanMs = 50;

/** Builds a lane that plots the time left on a client's lease. Each renewal starts a new span. */
export function leaseLane(client: string, trace: readonly EtcdSample[]): TimelineLane {
  const spans: LaneSpan[] = [];
  for (const { atMs, leases } of trace) {
    const lease = leases.find((candidate) => candidate.client === client);
    const last = spans.at(-1);
    const isOpen = last !== undefined && last.toMs === undefined;
    if (isOpen && last.lease?.expiresMs === lease?.expiresMs) continue;
    if (isOpen && lease !== undefined && atMs - last.fromMs < minSpanMs) {
      spans[spans.length - 1] = { ...last, lease };
      continue;
    }
    if (isOpen) last.toMs = Math.min(atMs, last.lease?.expiresMs ?? atMs);
    if (lease === undefined) continue;
    const left = `${formatSeconds(Math.round((lease.expiresMs - atMs) / 1000) * 1000)} left`;
    // A lease that reappears after a gap was restarted by a new etcd leader.
    const isRestarted = last !== undefined && !isOpen;
    spans.push({
      fromMs: atMs,
      toMs: undefined,
      appearance: isRestarted ? "several" : "ready",
      caption: isRestarted ? `restarted: ${left}` : left,
      lease,
    });
  }
  return { name: `${client}'s lease`, kind: "lease", spans, marks: [] };
}
