/**
 * Simulated lnd nodes that run inside your process, alone or as a network with channels.
 *
 * @example
 * await using lnd = await startLnd();
 *
 * @module
 */

export {
  CounterpartyError,
  createLightningNetwork,
  OverrideError,
  PaymentError,
  startLnd,
  startNetwork,
} from "@leaderlab/lnd-sim";

// The types of their arguments and results.

export type {
  ApiUsage,
  ApiUse,
  CallFilter,
  ChannelOrder,
  Counterparty,
  DecidePayment,
  Invoice,
  InvoiceOptions,
  InvoiceOutcome,
  LabCall,
  LightningNetwork,
  Lnd,
  LndHistory,
  LndOptions,
  MethodUsage,
  MissedEvent,
  Network,
  NetworkOptions,
  OutgoingPayment,
  OverrideSettings,
  Payment,
  PaymentFailureReason,
  PaymentResult,
  PayOptions,
  PeerStatus,
  WalletState,
} from "@leaderlab/lnd-sim";
