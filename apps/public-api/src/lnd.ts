/**
 * Simulated lnd nodes that run inside your process, alone or as a network with channels.
 *
 * @example
 * await using lnd = await startLnd();
 *
 * @module
 */

export { startLnd, startNetwork } from "@leaderlab/cluster-core/standalone";
export { createLightningNetwork } from "@leaderlab/lnd-lightning";
export { OverrideError } from "@leaderlab/lnd-node";
export { CounterpartyError, PaymentError } from "@leaderlab/lnd-sim";

// The types of their arguments and results.

export type { Lnd, LndOptions, Network, NetworkOptions } from "@leaderlab/cluster-core/standalone";
export type {
  ApiRefusal,
  ApiUsage,
  ApiUse,
  DecidePayment,
  LightningNetwork,
  MethodUsage,
  MissedEvent,
  OutgoingPayment,
  PaymentResult,
} from "@leaderlab/lnd-lightning";
export type { OverrideSettings, WalletState } from "@leaderlab/lnd-node";
export type {
  CallFilter,
  ChannelOrder,
  CollectedInvoice,
  Counterparty,
  Invoice,
  InvoiceOptions,
  InvoiceOutcome,
  LabCall,
  LndHistory,
  Payment,
  PaymentFailureReason,
  PayOptions,
  PeerStatus,
} from "@leaderlab/lnd-sim";
