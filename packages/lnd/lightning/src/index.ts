export { isBackupOfWallet } from "./backup/channel-backup.ts";
export { networkParams } from "./chain/network-params.ts";
export { addressToScript } from "./chain/script.ts";
export type { DeliveryLog } from "./deliveries/delivery-log.ts";
export type { DeliveryReport } from "./deliveries/delivery-report.ts";
export { baseGraceMs, maxGraceMs } from "./deliveries/grace-period.ts";
export type { MissedEvent } from "./deliveries/tracked-item.ts";
export type { Collected, Collector } from "./htlc/collections.ts";
export { keysendType, minCustomType } from "./htlc/custom-records.ts";
export { DialHold } from "./htlc/dial-hold.ts";
export {
  allowsDirectPayments,
  type ChannelGraph,
  createChainNetwork,
  createLightningNetwork,
  type LightningNetwork,
} from "./htlc/lightning-network.ts";
export {
  type Deposit,
  type InvoiceSummary,
  NodeActivity,
  type PaymentSummary,
} from "./htlc/node-activity.ts";
export type { InjectedFailure } from "./htlc/payment-failures.ts";
export type { FailureReason } from "./htlc/payment-record.ts";
export { expireCallKey } from "./invoices/invoice-registry.ts";
export { decodeOffer, OfferExpiredError } from "./offers/decode-offer.ts";
export type { EncodedOffer } from "./offers/offer.ts";
export { findOfferPayee } from "./offers/offer-paths.ts";
export { encodeOfferRequest, offerRequestType } from "./offers/offer-payment.ts";
export {
  type DecodedRequest,
  decodePaymentRequest,
} from "./payment-request/decode-payment-request.ts";
export { describeRouteHints } from "./payment-request/route-hints.ts";
export { createFolderNetwork } from "./payments/folder-network.ts";
export { payFromOutside } from "./payments/pay-from-outside.ts";
export { keysendOffText } from "./payments/receive-payments.ts";
export {
  type DecidePayment,
  type OutgoingPayment,
  type PaymentResult,
  ScriptedPayments,
} from "./payments/scripted-payments.ts";
export {
  findPayee,
  getPhantomKey,
  maxPhantomFeeMsat,
  readPhantomFee,
  toPhantomRequest,
} from "./routing/phantom-hop.ts";
export { createLightningServer, type LightningServerOptions } from "./server/lightning-server.ts";
export { observeCall } from "./server/observe-calls.ts";
export { isIndirectRead } from "./server/observe-deposits.ts";
export { readStateUpdates, type StateUpdate, stateReaders } from "./server/state-updates.ts";
export { isShutdownStatus } from "./server/stream-shutdown.ts";
export { listMethods, listSimulatedMethods } from "./services/list-endpoints.ts";
export {
  type InvoiceState,
  invoiceStates,
  isReleased,
  paidMsat,
  readInvoiceState,
} from "./states/invoice-states.ts";
export { dialingMs } from "./streams/lag.ts";
export {
  type ApiUsage,
  type ApiUse,
  type MethodUsage,
  setupCallKey,
  UsageCounter,
} from "./versions/api-usage.ts";
export {
  findMethod,
  findOlderVersion,
  type MethodNotice,
  methodNotice,
} from "./versions/method-notice.ts";
export type { ApiRefusal } from "./versions/refusals.ts";
export { readUsage, reportingCounters, usageVariable } from "./versions/usage-files.ts";
