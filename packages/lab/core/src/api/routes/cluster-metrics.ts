import type { Cluster, TimelineEvent } from "@leaderlab/cluster-core";
import { type MetricFamily, renderMetrics, type Sample, singleMetric } from "@leaderlab/golang";

/**
 * Starts counting a cluster's events. Returns a function that renders the metrics in Prometheus
 * text format.
 */
export function collectMetrics(cluster: Cluster): () => string {
  const counts = { elected: 0, failover: 0, violation: 0 };
  let failoverMs = 0;
  const count = (event: TimelineEvent) => {
    if (event.kind in counts) counts[event.kind as keyof typeof counts] += 1;
    if (event.kind === "failover") failoverMs += event.durationMs;
  };
  for (const event of cluster.timeline.events) count(event);
  cluster.timeline.onEvent(count);
  return () => {
    const { nodes, leader, isEtcdRunning, faults, time } = cluster.snapshot();
    const byNode = (value: (node: (typeof nodes)[number]) => number | null): readonly Sample[] =>
      nodes.flatMap((node) => {
        const sample = value(node);
        return sample === null ? [] : [{ labels: { node: node.name }, value: sample }];
      });
    const families: readonly MetricFamily[] = [
      singleMetric("gauge", "has_leader", "Whether a node leads.", leader === null ? 0 : 1),
      gauge(
        "node_up",
        "Whether a node's process is running.",
        byNode((node) => Number(node.state !== null)),
      ),
      gauge(
        "node_leader",
        "Whether a node leads.",
        byNode((node) => Number(node.isLeader)),
      ),
      gauge(
        "node_state",
        "The state that lnd's State service reports.",
        nodes.flatMap(({ name, state }) =>
          state === null ? [] : [{ labels: { node: name, state }, value: 1 }],
        ),
      ),
      gauge(
        "lease_remaining_seconds",
        "How long a node's election key lasts without a keep-alive.",
        byNode(({ leaseRemainingMs }) =>
          leaseRemainingMs === null ? null : leaseRemainingMs / 1000,
        ),
      ),
      singleMetric("gauge", "etcd_up", "Whether etcd is running.", Number(isEtcdRunning)),
      singleMetric("gauge", "faults", "The number of active faults.", faults.length),
      singleMetric(
        "gauge",
        "time_speed",
        "The speed of the cluster's clock; 0 when paused.",
        time.speed,
      ),
      singleMetric("counter", "elections_total", "How often a node was elected.", counts.elected),
      singleMetric("counter", "failovers_total", "Completed failovers.", counts.failover),
      singleMetric("counter", "failover_seconds_total", "Total failover time.", failoverMs / 1000),
      singleMetric("counter", "violations_total", "Invariant violations.", counts.violation),
    ];
    return renderMetrics(
      families.map((family) => ({ ...family, name: `leaderlab_${family.name}` })),
    );
  };
}

const gauge = (name: string, help: string, samples: readonly Sample[]): MetricFamily => ({
  type: "gauge",
  name,
  help,
  samples,
});
