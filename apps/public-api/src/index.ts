/**
 * Starts a whole lab inside a test: your node or cluster, its peers and channels, and their chain.
 *
 * @module
 */

export { explainFailures, LabError, startLab } from "@leaderlab/lab-core";
export { CounterpartyError, PaymentError } from "@leaderlab/lnd-sim";

// The types of its argument and result, and of what the lab's methods return.

export type { InvariantReport } from "@leaderlab/cluster-core";
export type { ActiveFault } from "@leaderlab/cluster-faults";
export type {
  CheckContext,
  ClosedChannel,
  CloseOptions,
  Connection,
  FailAtOptions,
  FindingKind,
  Lab,
  LabEnv,
  LabErrorCode,
  LabFault,
  LabNode,
  LabOptions,
  LabProcess,
  LabStatus,
  NodeOptions,
  OpenChannelOptions,
  PointsStatus,
  RemovedPeer,
  SweepFailure,
  SweepOptions,
  SweepReport,
} from "@leaderlab/lab-core";
export type { MissedEvent } from "@leaderlab/lnd-lightning";
export type {
  CallFilter,
  ChannelOrder,
  CollectedInvoice,
  Counterparty,
  Invoice,
  InvoiceOptions,
  InvoiceOutcome,
  LabCall,
  Payment,
  PaymentFailureReason,
  PayOptions,
  PeerStatus,
} from "@leaderlab/lnd-sim";
