export {
  isLabRefusal,
  type LabNetwork,
  OverrideError,
  type OverrideSettings,
  parseOverrides,
} from "@leaderlab/lnd-sim";
export { type AwaitEventOptions, awaitEvent } from "./await-event.ts";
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
export { type ClusterOptions, startCluster } from "./cluster.ts";
export { type ClusterNode, NodeStateError } from "./cluster-node.ts";
export type { MemoryClusterOptions, SocketsClusterOptions } from "./cluster-options.ts";
export type { ClusterProcess } from "./cluster-process.ts";
export { controlEtcd } from "./control-etcd.ts";
export * from "./deprecated.ts";
export { MissingPackageError, pglitePackages } from "./embedded-postgres.ts";
export type { EtcdProcess } from "./etcd-process.ts";
export type { EtcdStore } from "./etcd-store.ts";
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
export { isFromForeignSite } from "./foreign-site.ts";
export type {
  InvariantReport,
  InvariantStatus,
  ReportedViolation,
  WindowSummary,
} from "./invariants/invariant-report.ts";
export {
  type InvariantName,
  invariantNames,
  invariantTable,
} from "./invariants/invariant-table.ts";
export { type ClosedWindow, type WindowName, windowNames } from "./invariants/window-table.ts";
export { type NetworkPlan, networkOf, readNetworkPlan } from "./lab-network.ts";
export { startMemoryCluster } from "./memory/start-memory-cluster.ts";
export type { EtcdEndpoint } from "./node-flags.ts";
export type { NodeStatus } from "./node-status.ts";
export { type Peer, type PeerOptions, startPeer } from "./peer.ts";
export type { ProgramLink } from "./program-link.ts";
export type { ClusterProxy, ProxySnapshot } from "./proxy/cluster-proxy.ts";
export type { ProxySettings } from "./proxy/runtime-proxy.ts";
export type { Cluster } from "./running-cluster.ts";
export * from "./scenarios/index.ts";
export { runScenario, type ScenarioOutcome, scenarioCluster } from "./scenarios/run-scenario.ts";
export { ScenarioNetwork } from "./scenarios/scenario-network.ts";
export { drawSchedule } from "./simulation/chaos.ts";
export { type FaultProfile, faultProfiles } from "./simulation/fault-profiles.ts";
export { type RecordedRun, type ReplayOutcome, recordedRun, replay } from "./simulation/replay.ts";
export { describeScheduledFault, type ScheduledFault } from "./simulation/scheduled-fault.ts";
export { type FailingRun, type ShrinkOptions, shrink } from "./simulation/shrink.ts";
export {
  type SimulationHooks,
  type SimulationOptions,
  type SimulationResult,
  simulate,
  type Violation,
  type WindowTotals,
} from "./simulation/simulate.ts";
export {
  type ClusterSnapshot,
  describeActive,
  type FaultSnapshot,
  type NodeSnapshot,
  type QueuedKey,
} from "./snapshot.ts";
export { walletPassword } from "./start-cluster.ts";
export type { PostgresOptions } from "./start-database.ts";
export type { TimeControl, TimeMode } from "./time-control.ts";
export { TimeError } from "./time-error.ts";
export type { Timeline } from "./timeline.ts";
export { causesOf } from "./timeline-causes.ts";
export type { EventBody, TimelineEvent } from "./timeline-event.ts";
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
} from "./timeline-file.ts";
export * from "./timing/index.ts";
export { simulateSuggestion } from "./timing/simulate-suggestion.ts";
export {
  type SimulatedTimings,
  type SimulateTimingsOptions,
  simulatedTimings,
  simulateTimings,
  type TimingDistribution,
} from "./timing/simulate-timings.ts";
export { watchLedger } from "./watch-ledger.ts";
export { watchPayments } from "./watch-payments.ts";
