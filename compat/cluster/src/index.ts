export * from "@leaderlab/experiments";
export * from "@leaderlab/lnd-cluster";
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
export * from "./timing.ts";
