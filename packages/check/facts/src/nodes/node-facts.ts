import {
  type ConfEntry,
  type DeclaredNode,
  enablesElection,
  findLastEntry,
  hasWatchdog,
} from "@leaderlab/check-model";
import { hasChange, latestRelease, leaderSettingFlags } from "@leaderlab/lnd-node";
import { readLeaderSettings } from "@leaderlab/lnd-node/leader-settings";
import {
  computeTimings,
  defaultProbe,
  defaultTakeover,
  explainTimingProblem,
  leaderDefaults,
  type TimingSettings,
  timingOf,
} from "@leaderlab/lnd-timing";

export interface ElectionFacts {
  /** The `cluster.enable-leader-election` option. */
  readonly enabled: ConfEntry;
  readonly hasLeaderCheck: boolean;
  readonly options: readonly ConfEntry[];
  /** Undefined if lnd cannot parse `invalidOption`. */
  readonly timings: TimingSettings | undefined;
  readonly invalidOption: ConfEntry | undefined;
}

export interface NodeFacts {
  readonly node: DeclaredNode;
  /** Undefined for a node without an election. */
  readonly election: ElectionFacts | undefined;
}

/** Timings with which a leader notices in time that it has lost etcd. */
export interface SoundTimings {
  readonly node: DeclaredNode;
  readonly timings: TimingSettings;
  /** The option at which findings about these timings are reported. */
  readonly option: ConfEntry;
}

/** The longest split brain that a partitioned leader can cause. */
export interface PartitionFacts extends SoundTimings {
  readonly overlapMs: number;
}

export function readNodeFacts(node: DeclaredNode, etcdLatencyMs?: number): NodeFacts {
  const { entries, effective } = node;
  const enabled = findLastEntry(entries, "cluster.enable-leader-election");
  if (enabled === undefined || !enablesElection(entries)) return { node, election: undefined };
  const options = leaderSettingFlags.flatMap((name) => findLastEntry(entries, name) ?? []);
  const election = {
    enabled,
    options,
    hasLeaderCheck: effective?.release === undefined || hasChange(effective.release, "leaderCheck"),
    timings: parseElection(options, etcdLatencyMs),
    invalidOption: options.find((entry) => parseElection([entry]) === undefined),
  };
  return { node, election };
}

function parseElection(
  entries: readonly ConfEntry[],
  etcdLatencyMs = 0,
): TimingSettings | undefined {
  try {
    const configured = Object.fromEntries(entries.map(({ name, value }) => [name, value]));
    const { sessionTtlSeconds, leaderCheck } = readLeaderSettings(
      undefined,
      configured,
      latestRelease,
    );
    const rest = { probe: defaultProbe, takeover: defaultTakeover, etcdLatencyMs };
    return { ttlSeconds: sessionTtlSeconds, leaderCheck, ...rest };
  } catch {
    return undefined;
  }
}

/** Returns the shortest session TTL of some nodes, in seconds, or else lnd's default. */
export function findShortestTtl(nodes: readonly DeclaredNode[]): number {
  const ttls = nodes.flatMap((node) => readNodeFacts(node).election?.timings?.ttlSeconds ?? []);
  return ttls.length === 0 ? leaderDefaults.ttlSeconds : Math.min(...ttls);
}

/** Lists the nodes that rely on their leader check, and whose timings are known and consistent. */
export function listSoundTimings(nodes: readonly NodeFacts[]): readonly SoundTimings[] {
  return nodes.flatMap(({ node, election }) => {
    if (election?.timings === undefined || !election.hasLeaderCheck || hasWatchdog(node)) return [];
    const { timings, enabled } = election;
    const ttl = findLastEntry(node.entries, "cluster.leader-session-ttl");
    // A missing TTL means the default only if the whole configuration was read.
    const isKnown = ttl !== undefined || node.effective?.unverified.length === 0;
    const isSound = explainTimingProblem(timings) === undefined;
    return isKnown && isSound ? [{ node, timings, option: ttl ?? enabled }] : [];
  });
}

/** Finds the first node whose partition can cause split brain. */
export function findPartitionOverlap(nodes: readonly SoundTimings[]): PartitionFacts | undefined {
  for (const sound of nodes) {
    const database = findLastEntry(sound.node.entries, "db.backend")?.value ?? "etcd";
    if (database !== "etcd" && database !== "postgres") continue;
    const timings: TimingSettings = { ...sound.timings, database };
    const overlapMs = getOverlapMs(timings);
    if (overlapMs > 0) return { ...sound, timings, overlapMs };
  }
  return undefined;
}

/** Returns the longest split brain in a partition, as `leaderlab timing` reports it. */
function getOverlapMs(settings: TimingSettings): number {
  return timingOf(computeTimings(settings), "overlapCut").maxMs;
}
