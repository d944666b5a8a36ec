export { type CallLogSnapshot, type EndedCall, getLastCallOrder } from "./embedded/call-log.ts";
export {
  type CallRecorder,
  createCallRecorder,
  type NodeMonitor,
} from "./embedded/call-recorder.ts";
export {
  type CallableNode,
  ChannelNetwork,
  type ChannelOrder,
  isLabRefusal,
} from "./embedded/channel-network.ts";
export { parseChannelOrder } from "./embedded/channel-notation.ts";
export { clusterName } from "./embedded/cluster-name.ts";
export type {
  CallFilter,
  CollectedInvoice,
  Counterparty,
  Invoice,
  InvoiceOptions,
  InvoiceOutcome,
  Payment,
  PayOptions,
  PeerStatus,
} from "./embedded/counterparty/counterparty.ts";
export {
  createCounterparty,
  failNextPayment,
  payWithWaitTimeoutMs,
} from "./embedded/counterparty/create-counterparty.ts";
export {
  CounterpartyError,
  PaymentError,
  type PaymentFailureReason,
  paymentFailureReasons,
  unavailable,
  unsupported,
} from "./embedded/counterparty/errors.ts";
export {
  type CounterpartyDeps,
  type CounterpartyNode,
  NodeDirectory,
} from "./embedded/counterparty/node-directory.ts";
export { payAndSettle } from "./embedded/counterparty/pay-invoice.ts";
export { parseInvoice } from "./embedded/counterparty/read-invoice.ts";
export type { RealNodes, RealPayee } from "./embedded/counterparty/real-nodes.ts";
export { LabNetwork } from "./embedded/lab-network.ts";
export type { LndHistory } from "./embedded/lnd-history.ts";
export {
  type CallPosition,
  type LabCall,
  type LoggedCall,
  type LoggedMessage,
  readMessage,
} from "./embedded/logged-call.ts";
export { nodeOptionTable } from "./embedded/option-tables.ts";
export { describeNetwork, type NamedNode } from "./embedded/status/describe-network.ts";
export type {
  NetworkChannel,
  NetworkInvoice,
  NetworkNode,
  NetworkPayment,
  NetworkStatus,
} from "./embedded/status/network-status.ts";
export { type HostedNodeParts, startHostedNode } from "./node/start-hosted-node.ts";
export { startLndNode } from "./node/start-lnd-node.ts";
export { LabStore } from "./storage/lab-store.ts";
export type { StoredWallet } from "./storage/stored-wallet.ts";
