export {
  type CallFilter,
  type Counterparty,
  CounterpartyError,
  type Invoice,
  type InvoiceOptions,
  type InvoiceOutcome,
  isLabRefusal,
  type LabCall,
  type LabNetwork,
  type MissedEvent,
  type NetworkChannel,
  type NetworkInvoice,
  type NetworkNode,
  type NetworkPayment,
  type NetworkStatus,
  OverrideError,
  type OverrideSettings,
  type Payment,
  PaymentError,
  type PayOptions,
  type PeerStatus,
  parseOverrides,
  paymentFailureReasons,
} from "@leaderlab/lnd-sim";
export { toGrpcHost } from "@leaderlab/rpc";
export { CrashLoop } from "./clients/crash-loop.ts";
export { startDryRuns } from "./clients/dry-runs.ts";
export {
  type AcknowledgedInvoice,
  type FailedInvoice,
  type InvoiceWorkload,
  type InvoiceWorkloadParts,
  startInvoiceWorkload,
} from "./clients/invoice-workload.ts";
export { type ProbeAnswer, ProbeWorker, type ProbeWorkerParts } from "./clients/probe-worker.ts";
export {
  type ReadinessChange,
  type ReadinessProbes,
  type ReadinessProbesParts,
  startReadinessProbes,
} from "./clients/readiness-probes.ts";
export { awaitCondition } from "./cluster/await-condition.ts";
export {
  type BackendLinks,
  type BackendLinksOptions,
  createBackendLinks,
} from "./cluster/backend-links.ts";
export { type ClusterOptions, type LabCluster, startCluster } from "./cluster/cluster.ts";
export type { Cluster } from "./cluster/cluster-api.ts";
export { createClusterCounterparty, toCounterpartyDeps } from "./cluster/cluster-counterparty.ts";
export { type ClusterNode, NodeStateError } from "./cluster/cluster-node.ts";
export type { MemoryClusterOptions, SocketsClusterOptions } from "./cluster/cluster-options.ts";
export type { ClusterProcess, ServerProcess } from "./cluster/cluster-process.ts";
export type { ClusterProxy, ProxySnapshot } from "./cluster/cluster-proxy.ts";
export { controlEtcd } from "./cluster/control-etcd.ts";
export type { EtcdProcess } from "./cluster/etcd-process.ts";
export { findLeader, isServing, toLabNode } from "./cluster/find-leader.ts";
export { toNodeName } from "./cluster/node-name.ts";
export { isHeld } from "./cluster/pause-when-serving.ts";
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
export type { PostgresOptions } from "./database/start-database.ts";
export * from "./deprecated.ts";
export {
  type ActiveFault,
  type ClusterLink,
  describeFault,
  FaultError,
  type FaultField,
  type FaultName,
  type FaultSpec,
  faultKinds,
  faultNames,
  fieldsOfFault,
  type InjectOptions,
  type LinkFaultName,
  parseFaultSpec,
} from "./faults/index.ts";
export { selectsLink } from "./faults/link-name.ts";
export type {
  InvariantReport,
  InvariantStatus,
  ReportedViolation,
  WindowSummary,
} from "./invariants/invariant-report.ts";
export { networkOf } from "./lightning/network-of.ts";
export { type LabPeer, type Peer, type PeerOptions, startPeer } from "./lightning/peer.ts";
export { watchLedger } from "./lightning/watch-ledger.ts";
export { watchPayments } from "./lightning/watch-payments.ts";
export { isFromForeignSite } from "./links/foreign-site.ts";
export type { EtcdStore } from "./runtimes/etcd-store.ts";
export type { EtcdEndpoint } from "./runtimes/node-flags.ts";
export type { ProgramLink } from "./runtimes/program-link.ts";
export type { ProxySettings } from "./runtimes/runtime-proxy.ts";
export { MissingPackageError, pglitePackages } from "./runtimes/sockets/embedded-postgres.ts";
export type { TimeControl, TimeMode } from "./time/time-control.ts";
export { TimeError } from "./time/time-error.ts";
export { type AwaitEventOptions, awaitEvent } from "./timeline/await-event.ts";
export {
  type InvariantChecks,
  type InvariantName,
  invariantNames,
  invariantTable,
} from "./timeline/invariant-table.ts";
export type { NodeStatus } from "./timeline/node-status.ts";
export type {
  RaceRecording,
  RecordedRaceFault,
  RecordedRaceFinding,
  RecordedRaceKey,
  RecordedRaceSpan,
} from "./timeline/race-recording.ts";
export type { Timeline } from "./timeline/timeline.ts";
export { causesOf } from "./timeline/timeline-causes.ts";
export type { EventBody, TimelineEvent } from "./timeline/timeline-event.ts";
export {
  parseTimeline,
  readTimeline,
  simulationRevision,
  type TimelineFile,
  TimelineFileError,
  type TimelineHeader,
  type TimelineReading,
  timelineEventLine,
  timelineHeaderLine,
  writeTimeline,
} from "./timeline/timeline-file.ts";
export type { RunVerdict } from "./timeline/verdict.ts";
export { type ClosedWindow, type WindowName, windowNames } from "./timeline/window-table.ts";
