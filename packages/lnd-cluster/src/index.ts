/**
 * A cluster on real sockets, with everything that the browser-safe entry points export.
 * @module
 */

export { startDryRuns } from "./clients/dry-runs.ts";
export type { AcknowledgedInvoice, FailedInvoice } from "./clients/invoice-workload.ts";
export type { ProbeWorkerParts } from "./clients/probe-worker.ts";
export type { ReadinessChange, ReadinessProbesParts } from "./clients/readiness-probes.ts";
export { awaitCondition } from "./cluster/await-condition.ts";
export {
  type BackendLinks,
  type BackendLinksOptions,
  createBackendLinks,
} from "./cluster/backend-links.ts";
export { type ClusterOptions, startCluster } from "./cluster/cluster.ts";
export { createClusterCounterparty, toCounterpartyDeps } from "./cluster/cluster-counterparty.ts";
export type { SocketsClusterOptions } from "./cluster/cluster-options.ts";
export type { ClusterProcess } from "./cluster/cluster-process.ts";
export type { ClusterProxy, ProxySnapshot } from "./cluster/cluster-proxy.ts";
export { controlEtcd } from "./cluster/control-etcd.ts";
export type { EtcdProcess } from "./cluster/etcd-process.ts";
export { isServing, toLabNode } from "./cluster/find-leader.ts";
export { awaitsPassword, isHeld } from "./cluster/pause-when-serving.ts";
export {
  type ClusterSnapshot,
  describeActive,
  type FaultSnapshot,
  type NodeSnapshot,
  type PeerSnapshot,
  type QueuedKey,
} from "./cluster/snapshot.ts";
export { walletPassword } from "./cluster/start-cluster.ts";
export type { PostgresOptions } from "./database/start-database.ts";
export * from "./faults/index.ts";
export { selectsLink } from "./faults/link-name.ts";
export type {
  InvariantReport,
  InvariantStatus,
  ReportedViolation,
  WindowSummary,
} from "./invariants/invariant-report.ts";
export { watchPayments } from "./lightning/watch-payments.ts";
export { isFromForeignSite } from "./links/foreign-site.ts";
export * from "./memory.ts";
export type { EtcdStore } from "./runtimes/etcd-store.ts";
export type { EtcdEndpoint } from "./runtimes/node-flags.ts";
export type { ProgramLink } from "./runtimes/program-link.ts";
export type { ProxySettings } from "./runtimes/runtime-proxy.ts";
export { MissingPackageError, pglitePackages } from "./runtimes/sockets/embedded-postgres.ts";
export * from "./time/index.ts";
export type { TimeMode } from "./time/time-control.ts";
export { TimeError } from "./time/time-error.ts";
export type { AwaitEventOptions } from "./timeline/await-event.ts";
export { invariantTable } from "./timeline/invariant-table.ts";
export type { NodeStatus } from "./timeline/node-status.ts";
export type {
  RecordedRaceFault,
  RecordedRaceFinding,
  RecordedRaceKey,
  RecordedRaceSpan,
} from "./timeline/race-recording.ts";
export * from "./timeline/state/index.ts";
export type { Timeline } from "./timeline/timeline.ts";
export {
  readTimeline,
  type TimelineFile,
  type TimelineHeader,
  writeTimeline,
} from "./timeline/timeline-file.ts";
