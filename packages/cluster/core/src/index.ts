/**
 * Clusters on real sockets or in memory. A browser imports `memory.ts` instead.
 * @module
 */

export { startDryRuns } from "./clients/dry-runs.ts";
export {
  type AcknowledgedInvoice,
  type FailedInvoice,
  type InvoiceWorkload,
  type InvoiceWorkloadParts,
  startInvoiceWorkload,
} from "./clients/invoice-workload.ts";
export type { ProbeAnswer } from "./clients/probe-worker.ts";
export {
  type ReadinessChange,
  type ReadinessProbes,
  type ReadinessProbesParts,
  startReadinessProbes,
} from "./clients/readiness-probes.ts";
export { awaitCondition } from "./cluster/await-condition.ts";
export { type BackendLinks, createBackendLinks } from "./cluster/backend-links.ts";
export { type ClusterOptions, startCluster } from "./cluster/cluster.ts";
export type { Cluster } from "./cluster/cluster-api.ts";
export { createClusterCounterparty, toCounterpartyDeps } from "./cluster/cluster-counterparty.ts";
export { ClusterNode } from "./cluster/cluster-node.ts";
export type {
  MemoryClusterOptions,
  SocketsClusterOptions,
  StartClusterOptions,
} from "./cluster/cluster-options.ts";
export type { ClusterProcess } from "./cluster/cluster-process.ts";
export { ClusterProxy, type ProxySnapshot } from "./cluster/cluster-proxy.ts";
export { controlEtcd } from "./cluster/control-etcd.ts";
export type { EtcdProcess } from "./cluster/etcd-process.ts";
export { findLeader, isServing, toLabNode } from "./cluster/find-leader.ts";
export { toNodeName } from "./cluster/node-name.ts";
export { NodeStateError } from "./cluster/node-state-error.ts";
export { awaitsPassword, isHeld } from "./cluster/pause-when-serving.ts";
export { getPostgresStatus } from "./cluster/postgres-process.ts";
export {
  type ClusterSnapshot,
  describeActive,
  type FaultSnapshot,
  type NodeSnapshot,
  type PeerSnapshot,
  type QueuedKey,
} from "./cluster/snapshot.ts";
export { walletPassword } from "./cluster/start-cluster.ts";
export { startMemoryCluster } from "./cluster/start-memory-cluster.ts";
export { withLeaderName } from "./cluster/with-leader-name.ts";
export type {
  InvariantReport,
  InvariantStatus,
  ReportedViolation,
  WindowSummary,
} from "./invariants/invariant-report.ts";
export { listCallableNodes, networkOf } from "./lightning/network-of.ts";
export { recordLedgerChanges, watchLedger } from "./lightning/watch-ledger.ts";
export { watchPayments } from "./lightning/watch-payments.ts";
export type { PostgresOptions } from "./runtimes/managed-postgres.ts";
export type { EtcdEndpoint } from "./runtimes/node-flags.ts";
export type { ProgramLink } from "./runtimes/program-link.ts";
export type { ProxySettings } from "./runtimes/runtime-proxy.ts";
export { MissingPackageError, pglitePackages } from "./runtimes/sockets/embedded-postgres.ts";
export type { TimeControl, TimeMode } from "./time/time-control.ts";
export { TimeError } from "./time/time-error.ts";
export { type AwaitEventOptions, awaitEvent } from "./timeline/await-event.ts";
export type { CallEvent } from "./timeline/call-events.ts";
export {
  type InvariantChecks,
  type InvariantName,
  invariantNames,
} from "./timeline/invariant-table.ts";
export type { NodeStatus } from "./timeline/node-status.ts";
export type {
  RaceRecording,
  RecordedRaceFault,
  RecordedRaceKey,
} from "./timeline/race-recording.ts";
export { initialState, nextState } from "./timeline/state/cluster-state.ts";
export { eventWords } from "./timeline/state/describe-event.ts";
export type { Timeline } from "./timeline/timeline.ts";
export type { EventBody, TimelineEvent } from "./timeline/timeline-event.ts";
export {
  listOmissions,
  parseTimeline,
  readTimeline,
  type TimelineFile,
  TimelineFileError,
  type TimelineHeader,
  type TimelineReading,
  timelineEventLine,
  timelineHeaderLine,
  writeTimeline,
} from "./timeline/timeline-file.ts";
export type { RunVerdict } from "./timeline/verdict.ts";
export type { ClosedWindow, WindowName } from "./timeline/window-table.ts";
