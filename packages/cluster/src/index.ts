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
export type { RunVerdict } from "./invariants/verdict.ts";
export { type LabPeer, type Peer, type PeerOptions, startPeer } from "./lightning/peer.ts";
export { watchLedger } from "./lightning/watch-ledger.ts";
export { watchPayments } from "./lightning/watch-payments.ts";
export { isFromForeignSite } from "./links/foreign-site.ts";
export type { EtcdStore } from "./runtimes/etcd-store.ts";
export type { EtcdEndpoint } from "./runtimes/node-flags.ts";
export type { ProgramLink } from "./runtimes/program-link.ts";
export type { ProxySettings } from "./runtimes/runtime-proxy.ts";
export { MissingPackageError, pglitePackages } from "./runtimes/sockets/embedded-postgres.ts";
export {
  type EventPattern,
  type Expectation,
  type ExpectationResult,
  eventPatternSchema,
  expectationSchema,
  judgeExpectations,
  matches,
  maxScenarioBytes,
  namedScenario,
  type ParsedScenario,
  parseSpan,
  readScenario,
  readYaml,
  type Scenario,
  ScenarioError,
  scenarioJsonSchema,
  scenarioNames,
  scenarioSchema,
  shortestPeriodMs,
  spanSchema,
  walletStates,
} from "./scenarios/index.ts";
export type { ScenarioEvidence, ScenarioOutcome } from "./scenarios/judge-scenario.ts";
export { type NetworkPlan, networkOf, readNetworkPlan } from "./scenarios/lab-network.ts";
export { runScenario, scenarioCluster } from "./scenarios/run-scenario.ts";
export { ScenarioNetwork } from "./scenarios/scenario-network.ts";
export { drawSchedule } from "./simulation/chaos.ts";
export { type FaultProfile, faultProfiles } from "./simulation/fault-profiles.ts";
export type { SimulationEvidence } from "./simulation/judge-simulation.ts";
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
export { type ClosedWindow, type WindowName, windowNames } from "./timeline/window-table.ts";
export * from "./timing/index.ts";
export { simulateSuggestion } from "./timing/simulate-suggestion.ts";
export {
  type SimulatedTimings,
  type SimulateTimingsOptions,
  simulatedTimings,
  simulateTimings,
  type TimingDistribution,
} from "./timing/simulate-timings.ts";
