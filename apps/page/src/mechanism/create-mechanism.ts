import type { TraceRecord } from "@leaderlab/cluster-core/memory";
import type { TimelineEvent } from "@leaderlab/cluster-core/state";
import { buildSeries } from "./build-series.ts";
import type { Mechanism, MechanismView } from "./mechanism-view.ts";
import { TraceIndex } from "./trace-index.ts";
import { viewLeases } from "./view-leases.ts";
import { viewLog } from "./view-log.ts";
import { viewParticipant } from "./view-participant.ts";

/**
 * Returns the mechanism of a run, or undefined if it has no complete trace. Later times than
 * `getLimitMs` returns are read as that time, which keeps the answer to an open question hidden.
 */
export function createMechanism(
  trace: readonly TraceRecord[] | undefined,
  events: readonly TimelineEvent[],
  getLimitMs: () => number = () => Infinity,
): Mechanism | undefined {
  if (trace === undefined || trace.at(-1)?.kind === "truncated") return undefined;
  const index = new TraceIndex(trace, events);
  // One frame reads the same time for the drawing, the lanes and the text.
  let latest: MechanismView | undefined;
  return {
    at(requestedMs) {
      const atMs = Math.min(requestedMs, getLimitMs());
      if (latest?.atMs !== atMs) latest = viewMechanism(index, atMs);
      return latest;
    },
    series: (name, untilMs) => buildSeries(index, name, Math.min(untilMs, getLimitMs())),
  };
}

function viewMechanism(index: TraceIndex, atMs: number): MechanismView {
  const leases = viewLeases(index, atMs);
  const participants = index.owners
    .filter((name) => index.records("connection", name, atMs).length > 0)
    .map((name) => viewParticipant(index, name, leases, atMs));
  const newest = participants
    .flatMap(({ lease }) =>
      lease === undefined ? [] : (index.records("lease", lease.id, atMs)[0] ?? []),
    )
    .sort((a, b) => a.atMs - b.atMs)
    .at(-1);
  return {
    atMs,
    participants,
    queue: leases.queue,
    logs: index.members.map((member) => viewLog(index, member, atMs)),
    votes: index.members.flatMap((member) => [
      ...new Map(index.records("vote", member, atMs).map((vote) => [vote.voter, vote])).values(),
    ]),
    keepAliveEveryMs: newest && newest.ttlMs / 3,
  };
}
