import type { MetricFamily } from "@leaderlab/golang";
import type { Store } from "../../storage/store.ts";
import { GrpcMetrics } from "./grpc-metrics.ts";
import { HealthMetrics } from "./health-metrics.ts";
import { OperationMetrics } from "./operation-metrics.ts";
import { placeholderFamilies } from "./placeholder-families.ts";
import { processFamilies } from "./process-metrics.ts";
import { raftFamilies } from "./raft-families.ts";
import { storeFamilies } from "./store-families.ts";

/** All metrics of one server. */
export interface Metrics {
  readonly grpc: GrpcMetrics;
  readonly operations: OperationMetrics;
  readonly health: HealthMetrics;
  /** Collects the current values. */
  families(store: Store): readonly MetricFamily[];
}

/** Creates a server's metrics. If `isExtensive` is true, they include gRPC call durations. */
export function createMetrics(options: { readonly isExtensive?: boolean } = {}): Metrics {
  const grpc = new GrpcMetrics(options.isExtensive);
  const operations = new OperationMetrics();
  const health = new HealthMetrics();
  return {
    grpc,
    operations,
    health,
    families: (store) => [
      ...grpc.families(),
      ...operations.families(),
      ...health.families(),
      ...storeFamilies(store),
      ...raftFamilies(store),
      ...placeholderFamilies(),
      ...processFamilies(),
    ],
  };
}
