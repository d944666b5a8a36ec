import {
  computeTimings,
  explainAdviceLimit,
  listCosts,
  seconds,
  type TimingSettings,
  timingOf,
} from "@leaderlab/lnd-timing";
import {
  enablesElection,
  findLastEntry,
  type LndSettings,
} from "../../model/deployment/lnd-settings.ts";
import type { Finding, Notice } from "../../model/finding.ts";
import { searchPartition } from "../cached-simulations.ts";
import { readSoundTimings, settingFinding } from "./lint-settings.ts";

/** The longest TTL to suggest. */
const maxTtlSeconds = 3600;

/** Returns the note of the first node that has one, so that the others need no simulation. */
export async function lintPartitions(
  nodes: readonly LndSettings[],
  etcdLatencyMs: number | undefined,
): Promise<readonly Finding[]> {
  for (const node of nodes) {
    const notes = await lintPartition(node, etcdLatencyMs);
    if (notes.length > 0) return notes;
  }
  return [];
}

/**
 * Returns one notice if a node keeps its data in Postgres and etcd is far away. Rollouts are
 * simulated with the data in etcd, which makes a takeover slower only then.
 */
export function notePostgres(nodes: readonly LndSettings[], etcdLatencyMs = 0): readonly Notice[] {
  if (etcdLatencyMs === 0) return [];
  const entry = nodes
    .filter(({ entries }) => enablesElection(entries))
    .map(({ entries }) => findLastEntry(entries, "db.backend"))
    .find((backend) => backend?.value === "postgres");
  const message =
    "rollout times with Postgres and a distant etcd, because check simulates rollouts with lnd's data in etcd: run leaderlab timing for the time of a failover";
  return entry === undefined ? [] : [{ message, position: entry.position }];
}

/** Returns a note if the search for the worst case finds split brain during a partition. */
async function lintPartition(
  settings: LndSettings,
  etcdLatencyMs: number | undefined,
): Promise<readonly Finding[]> {
  const sound = readSoundTimings(settings, etcdLatencyMs);
  const backend = findLastEntry(settings.entries, "db.backend")?.value ?? "etcd";
  if (sound === undefined || (backend !== "etcd" && backend !== "postgres")) return [];
  const timings: TimingSettings = { ...sound.timings, database: backend };
  if (!canOverlap(timings)) return [];
  const overlapMs = await searchPartition(timings);
  if (overlapMs === 0) return [];
  const message = `in the worst simulated partition from etcd, the leader keeps serving next to its successor for ${seconds(Math.round(overlapMs / 100) * 100)}`;
  return [
    settingFinding(settings.subject, "TIME004", message, sound.anchor, {
      advice: adviseTtl(timings),
    }),
  ];
}

function canOverlap(settings: TimingSettings): boolean {
  return timingOf(computeTimings(settings), "overlapCut").maxMs > 0;
}

/** Names the shortest TTL that rules the split brain out, and its costs. */
function adviseTtl(current: TimingSettings): string | undefined {
  for (let ttlSeconds = current.ttlSeconds + 1; ttlSeconds <= maxTtlSeconds; ttlSeconds++) {
    const changed = { ...current, ttlSeconds };
    if (canOverlap(changed)) continue;
    return `To rule it out in a partition, though not after a pause, set cluster.leader-session-ttl=${ttlSeconds}. The cost: ${listCosts(current, changed).join("; ")}. The limit: ${explainAdviceLimit(changed)}.`;
  }
  return undefined;
}
