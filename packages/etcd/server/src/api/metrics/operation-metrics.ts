import { EtcdError, type EtcdOperation } from "@leaderlab/etcd-core";
import { type MetricFamily, singleMetric } from "@leaderlab/golang";
import { exponentialBounds, Histogram, LabelledHistogram } from "./instruments.ts";

const latencyBounds = exponentialBounds(0.0001, 2, 20);

/**
 * Measures the duration of store operations, in real time even if the store's clock is virtual.
 * Mirrors: etcd server/etcdserver/txn/metrics.go.
 */
export class OperationMetrics {
  readonly #applyDurations = new LabelledHistogram(latencyBounds);
  readonly #rangeDurations = new LabelledHistogram(latencyBounds);
  /**
   * Caches the histogram for each successful operation, to avoid a label lookup on the hot path.
   */
  readonly #successHistograms = new Map<EtcdOperation, Histogram>();
  readonly #indexPauses = new Histogram(exponentialBounds(0.5, 2, 14));
  readonly #dbPauses = new Histogram(exponentialBounds(1, 2, 13));
  readonly #compactionDurations = new Histogram(exponentialBounds(100, 2, 14));
  readonly #hashDurations = new Histogram(exponentialBounds(0.01, 2, 15));
  readonly #defragDurations = new Histogram(exponentialBounds(0.1, 2, 13));
  readonly #leaseTtls = new Histogram(exponentialBounds(1, 2, 24));
  #lastCompactionSeconds = 0;

  /** Runs the work and measures its duration. */
  readonly meter = <R>(operation: EtcdOperation, work: () => R): R => {
    const startedMs = performance.now();
    let isSuccess = false;
    try {
      const result = work();
      isSuccess = true;
      this.#recordResult(operation, result, performance.now() - startedMs);
      return result;
    } catch (error) {
      // In etcd, compacting a compacted revision is not a failure.
      isSuccess = error instanceof EtcdError && error.reason === "compacted";
      throw error;
    } finally {
      this.#observe(operation, isSuccess, (performance.now() - startedMs) / 1000);
    }
  };

  families(): readonly MetricFamily[] {
    return [
      {
        type: "histogram",
        name: "etcd_server_apply_duration_seconds",
        help: "Latency of applying raft entries.",
        distributions: this.#applyDurations.distributions,
      },
      {
        type: "histogram",
        name: "etcd_server_range_duration_seconds",
        help: "Latency of range requests.",
        distributions: this.#rangeDurations.distributions,
      },
      histogramFamily(
        "etcd_debugging_mvcc_index_compaction_pause_duration_milliseconds",
        "Pause caused by index compaction.",
        this.#indexPauses,
      ),
      histogramFamily(
        "etcd_debugging_mvcc_db_compaction_pause_duration_milliseconds",
        "Pause caused by database compaction.",
        this.#dbPauses,
      ),
      histogramFamily(
        "etcd_debugging_mvcc_db_compaction_total_duration_milliseconds",
        "Total duration of compactions.",
        this.#compactionDurations,
      ),
      histogramFamily(
        "etcd_debugging_lease_ttl_total",
        "TTLs of granted leases, in seconds.",
        this.#leaseTtls,
      ),
      histogramFamily(
        "etcd_mvcc_hash_rev_duration_seconds",
        "Latency of HashKV.",
        this.#hashDurations,
      ),
      histogramFamily(
        "etcd_mvcc_hash_duration_seconds",
        "Latency of Hash. Not measured by leaderlab.",
        new Histogram(exponentialBounds(0.01, 2, 15)),
      ),
      histogramFamily(
        "etcd_disk_backend_defrag_duration_seconds",
        "Latency of defragmentation.",
        this.#defragDurations,
      ),
      singleMetric(
        "gauge",
        "etcd_debugging_mvcc_db_compaction_last",
        "Unix time of the last compaction, or 0 if there was none.",
        this.#lastCompactionSeconds,
      ),
    ];
  }

  #observe(operation: EtcdOperation, isSuccess: boolean, seconds: number): void {
    const cached = isSuccess ? this.#successHistograms.get(operation) : undefined;
    const histogram = cached ?? this.#findHistogram(operation, isSuccess);
    if (isSuccess && histogram !== undefined) this.#successHistograms.set(operation, histogram);
    histogram?.observe(seconds);
  }

  #findHistogram(operation: EtcdOperation, isSuccess: boolean): Histogram | undefined {
    const success = String(isSuccess);
    if (operation === "HashKV") return this.#hashDurations;
    if (operation === "Defragment") return this.#defragDurations;
    if (operation === "Range") return this.#rangeDurations.at({ success });
    return this.#applyDurations.at({ version: "v3", op: operation, success });
  }

  #recordResult(operation: EtcdOperation, result: unknown, durationMs: number): void {
    if (operation === "LeaseGrant") {
      this.#leaseTtls.observe((result as { readonly ttlSeconds: number }).ttlSeconds);
    }
    if (operation !== "Compaction") return;
    for (const histogram of [this.#indexPauses, this.#dbPauses, this.#compactionDurations]) {
      histogram.observe(Math.floor(durationMs));
    }
    this.#lastCompactionSeconds = Math.floor((performance.timeOrigin + performance.now()) / 1000);
  }
}

function histogramFamily(name: string, help: string, histogram: Histogram): MetricFamily {
  return { type: "histogram", name, help, distributions: [histogram.distribution()] };
}
