/**
 * etcd and several leader-elected lnd nodes, with faults, scenarios and one timeline.
 *
 * @example
 * await using cluster = await startCluster({ nodes: 3 });
 *
 * @module
 */

import {
  type Cluster,
  type StartClusterOptions,
  startCluster as startSimulatedCluster,
} from "@leaderlab/cluster-core";
import { refuseIfReal } from "@leaderlab/lab-core/messages";

export {
  awaitEvent,
  MissingPackageError,
  NodeStateError,
  parseTimeline,
  startInvoiceWorkload,
  startMemoryCluster,
  startReadinessProbes,
  TimeError,
  TimelineFileError,
} from "@leaderlab/cluster-core";
export { ScenarioError } from "@leaderlab/cluster-core/formats";
export { FaultError } from "@leaderlab/cluster-faults";
export {
  recordedRun,
  replay,
  runScenario,
  scenarioCluster,
  simulate,
} from "@leaderlab/experiments";

/**
 * Starts etcd and then the simulated nodes, in order, so that `lnd-1` becomes the leader. If a port
 * is in use, rejects with Node's error (such as EADDRINUSE) or a ListenError, and leaves nothing
 * running. While LEADERLAB_REAL is set, it rejects with the code `LAB_UNSUPPORTED`, unless `nodes` is 0.
 *
 * @example
 * await using cluster = await startCluster({ nodes: 3, clock: "virtual" });
 * await cluster.link("lnd-1", "etcd").partition();
 * await cluster.advance("1m");
 */
export async function startCluster(options?: StartClusterOptions): Promise<Cluster> {
  if (options?.nodes !== 0) refuseIfReal("startCluster");
  return startSimulatedCluster(options);
}
export { namedScenario, readScenario } from "@leaderlab/experiments/scenarios";
export { OverrideError } from "@leaderlab/lnd-node";
export { CounterpartyError, PaymentError } from "@leaderlab/lnd-sim";

// The types of their arguments and results.

export type {
  AcknowledgedInvoice,
  AwaitEventOptions,
  ClosedWindow,
  Cluster,
  ClusterNode,
  ClusterOptions,
  ClusterProcess,
  ClusterProxy,
  ClusterSnapshot,
  EtcdProcess,
  EventBody,
  FailedInvoice,
  FaultSnapshot,
  InvariantName,
  InvariantReport,
  InvariantStatus,
  InvoiceWorkload,
  InvoiceWorkloadParts,
  MemoryClusterOptions,
  NodeSnapshot,
  NodeStatus,
  PeerSnapshot,
  PostgresOptions,
  ProxySettings,
  ProxySnapshot,
  QueuedKey,
  ReadinessChange,
  ReadinessProbes,
  ReadinessProbesParts,
  ReportedViolation,
  RunVerdict,
  SocketsClusterOptions,
  TimeControl,
  Timeline,
  TimelineEvent,
  TimelineFile,
  TimelineHeader,
  TimelineReading,
  TimeMode,
  WindowName,
  WindowSummary,
} from "@leaderlab/cluster-core";
export type {
  ActiveFault,
  ClusterLink,
  FaultName,
  FaultSpec,
  InjectOptions,
  LinkFaultName,
} from "@leaderlab/cluster-faults";
export type {
  FaultProfile,
  RecordedRun,
  ReplayOutcome,
  ScenarioEvidence,
  ScenarioOutcome,
  ScheduledFault,
  SimulationEvidence,
  SimulationHooks,
  SimulationOptions,
  SimulationResult,
  Violation,
  WindowTotals,
} from "@leaderlab/experiments";
export type {
  EventPattern,
  ExpectationResult,
  ParsedScenario,
  Scenario,
} from "@leaderlab/experiments/scenarios";
export type { MissedEvent } from "@leaderlab/lnd-lightning";
export type { OverrideSettings } from "@leaderlab/lnd-node";
export type {
  CallFilter,
  CollectedInvoice,
  Counterparty,
  Invoice,
  InvoiceOptions,
  InvoiceOutcome,
  LabCall,
  Payment,
  PayOptions,
  PeerStatus,
} from "@leaderlab/lnd-sim";
export type { ProbeSettings } from "@leaderlab/lnd-timing";
