import { type MetricFamily, type Sample, singleMetric } from "@leaderlab/golang";
import { version } from "../../common/version.ts";
import type { Store } from "../../storage/store.ts";

/** Returns the metrics about a member's role, its keys and its leases. */
export function storeFamilies(store: Store): readonly MetricFamily[] {
  return [...memberFamilies(store), ...mvccFamilies(store), ...leaseFamilies(store)];
}

function memberFamilies({ core, memberId, consensus }: Store): readonly MetricFamily[] {
  const id = memberId.toString(16);
  const { leaderId, isLearner, leaderChanges, commitIndex, appliedIndex } = consensus.position;
  const info = (name: string, help: string, labels: Record<string, string>): MetricFamily => ({
    type: "gauge",
    name,
    help,
    samples: [{ labels, value: 1 }],
  });
  const gauge = (name: string, help: string, value: number) =>
    singleMetric("gauge", name, help, value);
  return [
    info("etcd_cluster_version", "The cluster's version, as a label.", {
      cluster_version: core.clusterVersion.version.replace(/\.0$/, ""),
    }),
    info("etcd_server_version", "The simulated etcd version, as a label.", {
      server_version: version,
    }),
    info("etcd_server_go_version", "The Node version, as a label.", {
      server_go_version: `none (Node ${process.version})`,
    }),
    info("etcd_server_id", "The member's id, as a label.", { server_id: id }),
    {
      type: "gauge",
      name: "etcd_server_feature_enabled",
      help: "Whether a feature is on.",
      samples: features.map(featureSample),
    },
    gauge("etcd_server_has_leader", "Whether the cluster has a leader.", leaderId === 0n ? 0 : 1),
    gauge(
      "etcd_server_is_leader",
      "Whether this member is the leader.",
      leaderId === memberId ? 1 : 0,
    ),
    gauge("etcd_server_is_learner", "Whether this member is a learner.", isLearner ? 1 : 0),
    singleMetric(
      "counter",
      "etcd_server_leader_changes_seen_total",
      "Total leader changes seen.",
      leaderChanges,
    ),
    gauge("etcd_server_proposals_committed_total", "Total raft entries committed.", commitIndex),
    gauge("etcd_server_proposals_applied_total", "Total raft entries applied.", appliedIndex),
    gauge("etcd_server_quota_backend_bytes", "The backend quota.", core.quotaBytes),
  ];
}

/** The feature gates at etcd's defaults, since setting them has no effect here. */
const features = [
  ["AllAlpha", "ALPHA", 0],
  ["AllBeta", "BETA", 0],
  ["CompactHashCheck", "ALPHA", 0],
  ["InitialCorruptCheck", "ALPHA", 0],
  ["LeaseCheckpoint", "ALPHA", 0],
  ["LeaseCheckpointPersist", "ALPHA", 0],
  ["SetMemberLocalAddr", "ALPHA", 0],
  ["StopGRPCServiceOnDefrag", "ALPHA", 0],
  ["TxnModeWriteWithSharedBuffer", "BETA", 1],
] as const;

function featureSample([name, stage, value]: (typeof features)[number]): Sample {
  return { labels: { name, stage }, value };
}

function mvccFamilies({ core, watchTraffic }: Store): readonly MetricFamily[] {
  const { counts, totals } = core;
  const { queuedEvents, sentEvents } = watchTraffic;
  const rows: readonly (readonly ["counter" | "gauge", string, string, number])[] = [
    ["counter", "etcd_mvcc_range_total", "Total range reads.", totals.ranges],
    ["counter", "etcd_mvcc_put_total", "Puts.", totals.puts],
    ["counter", "etcd_mvcc_delete_total", "Deletions.", totals.deletes],
    ["counter", "etcd_mvcc_txn_total", "Total multi-operation transactions.", totals.txns],
    ["gauge", "etcd_mvcc_db_total_size_in_bytes", "Allocated database size.", core.sizeBytes],
    [
      "gauge",
      "etcd_mvcc_db_total_size_in_use_in_bytes",
      "Database size in use.",
      core.sizeInUseBytes,
    ],
    ["gauge", "etcd_debugging_mvcc_keys_total", "Keys.", counts.keys],
    [
      "gauge",
      "etcd_debugging_mvcc_total_put_size_in_bytes",
      "Bytes of keys and values that were put.",
      totals.putBytes,
    ],
    ["gauge", "etcd_debugging_mvcc_current_revision", "The newest revision.", core.revision],
    [
      "gauge",
      "etcd_debugging_mvcc_compact_revision",
      "The revision of the last compaction; -1 before the first.",
      core.compactRevision,
    ],
    [
      "counter",
      "etcd_debugging_mvcc_db_compaction_keys_total",
      "Records that compactions freed.",
      totals.compactedRecords,
    ],
    ["gauge", "etcd_debugging_mvcc_watch_stream_total", "Watch streams.", counts.watchStreams],
    ["gauge", "etcd_debugging_mvcc_watcher_total", "Watchers.", counts.watchers],
    [
      "gauge",
      "etcd_debugging_mvcc_slow_watcher_total",
      "Unsynced watchers.",
      counts.unsyncedWatchers,
    ],
    ["counter", "etcd_debugging_mvcc_events_total", "Events that were sent.", sentEvents],
    [
      "gauge",
      "etcd_debugging_mvcc_pending_events_total",
      "Events waiting to be sent.",
      queuedEvents - sentEvents,
    ],
    [
      "gauge",
      "etcd_debugging_auth_revision",
      "The revision of users and roles.",
      core.auth.revision,
    ],
  ];
  return rows.map((row) => singleMetric(...row));
}

function leaseFamilies({ core: { totals }, consensus }: Store): readonly MetricFamily[] {
  // In a cluster, only the leader that revoked an expired lease counts it.
  const expired = consensus.stats?.leasesExpired ?? totals.leasesExpired;
  const rows = [
    ["etcd_debugging_lease_granted_total", "Leases that were granted.", totals.leasesGranted],
    ["etcd_debugging_lease_revoked_total", "Leases that were revoked.", totals.leasesRevoked],
    ["etcd_debugging_lease_renewed_total", "Renewals of leases.", totals.leasesRenewed],
    ["etcd_debugging_server_lease_expired_total", "Leases that expired.", expired],
  ] as const;
  return rows.map(([name, help, value]) => singleMetric("counter", name, help, value));
}
