import { type MetricFamily, singleMetric } from "@leaderlab/golang";
import { exponentialBounds, Histogram } from "./instruments.ts";

/**
 * Returns etcd's metrics for components that do not exist here, such as the disk and the v2 store.
 * They are exported as 0, so that dashboards and alerts still find them.
 */
export function placeholderFamilies(): readonly MetricFamily[] {
  const numbers = zeroMetrics.map(([type, name, help]) => singleMetric(type, name, help, 0));
  const histograms = emptyHistograms.map(
    ([name, help, bounds]) =>
      ({
        type: "histogram",
        name,
        help,
        distributions: [new Histogram(bounds).distribution()],
      }) as const,
  );
  return [...numbers, ...histograms];
}

const noDisk = "Always 0: there is no disk.";
const noStoreV2 = "Always 0: there is no v2 store.";
const noProxy = "Always 0: not a proxy.";
const notSimulated = "Always 0: not simulated.";

const zeroMetrics: readonly (readonly ["counter" | "gauge", string, string])[] = [
  ["gauge", "etcd_disk_defrag_inflight", noDisk],
  ["gauge", "etcd_disk_wal_write_bytes_total", noDisk],
  ["gauge", "etcd_mvcc_db_open_read_transactions", "Always 0: reads are synchronous."],
  ["counter", "etcd_debugging_store_expires_total", noStoreV2],
  ["counter", "etcd_debugging_store_watch_requests_total", noStoreV2],
  ["gauge", "etcd_debugging_store_watchers", noStoreV2],
  ["gauge", "etcd_grpc_proxy_cache_hits_total", noProxy],
  ["gauge", "etcd_grpc_proxy_cache_keys_total", noProxy],
  ["gauge", "etcd_grpc_proxy_cache_misses_total", noProxy],
  ["counter", "etcd_grpc_proxy_events_coalescing_total", noProxy],
  ["gauge", "etcd_grpc_proxy_watchers_coalescing_total", noProxy],
  ["counter", "etcd_server_heartbeat_send_failures_total", notSimulated],
  ["counter", "etcd_server_slow_apply_total", noDisk],
  ["gauge", "etcd_server_snapshot_apply_in_progress_total", notSimulated],
];

const commitBounds = exponentialBounds(0.001, 2, 14);

const emptyHistograms: readonly (readonly [string, string, readonly number[]])[] = [
  ["etcd_disk_wal_fsync_duration_seconds", noDisk, commitBounds],
  ["etcd_disk_wal_write_duration_seconds", noDisk, commitBounds],
  ["etcd_disk_backend_commit_duration_seconds", noDisk, commitBounds],
  ["etcd_disk_backend_snapshot_duration_seconds", noDisk, exponentialBounds(0.01, 2, 17)],
  ["etcd_debugging_disk_backend_commit_rebalance_duration_seconds", noDisk, commitBounds],
  ["etcd_debugging_disk_backend_commit_spill_duration_seconds", noDisk, commitBounds],
  ["etcd_debugging_disk_backend_commit_write_duration_seconds", noDisk, commitBounds],
  ["etcd_debugging_snap_save_marshalling_duration_seconds", noDisk, commitBounds],
  ["etcd_debugging_snap_save_total_duration_seconds", noDisk, commitBounds],
  ["etcd_snap_fsync_duration_seconds", noDisk, commitBounds],
  ["etcd_snap_db_fsync_duration_seconds", noDisk, commitBounds],
  ["etcd_snap_db_save_total_duration_seconds", noDisk, exponentialBounds(0.1, 2, 10)],
];
