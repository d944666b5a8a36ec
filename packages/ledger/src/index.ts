/** A lab's chain, coins and channels. */

export { bytesToHex, hexToBytes } from "./bytes.ts";
export type { ChainBlock } from "./chain/block.ts";
export type { Chain, ChainTransaction, Coin } from "./chain/chain.ts";
export type { FundedPsbt, PsbtParts } from "./chain/psbt.ts";
export type { CoinLock, OwnCoin, Selection, SpendOrder } from "./chain/spend.ts";
export {
  type Outpoint,
  pointText,
  type Transaction,
  type TxOutput,
} from "./chain/transaction.ts";
export { Channel, type ChannelView, feePerKw, finalAfter, type Htlc } from "./channels/channel.ts";
export type {
  ChannelAcceptance,
  ChannelLimits,
  ChannelProposal,
  CommitmentType,
  SideTerms,
} from "./channels/channel-terms.ts";
export { channelPoint } from "./channels/closings.ts";
export type { OpenOrder } from "./channels/openings.ts";
export type {
  ChannelChange,
  GraphChange,
  HtlcAmount,
  HtlcNotice,
  LedgerEvent,
} from "./events.ts";
export type {
  Arrived,
  ArrivedHtlc,
  FailedHtlc,
  ForwardChanges,
  Forwarder,
  HeldForward,
  HtlcKey,
  HtlcProgress,
  SentPayment,
  Stopped,
} from "./htlcs/htlc-progress.ts";
export type { HtlcRefusal, InvoiceRefusal, WireFailure } from "./htlcs/htlc-refusal.ts";
export { Ledger } from "./ledger.ts";
export { LedgerError } from "./ledger-error.ts";
export type { LedgerNode } from "./ledger-node.ts";
export type { AttemptChange, Forwarding } from "./payments.ts";
export type { EdgeProbability, FoundRoute, RouteOrder } from "./routes/find-route.ts";
export { type ChannelPolicy, feeOf } from "./routes/policy.ts";
export { type CustomRecords, directionOf, type Route, type RouteHop } from "./routes/route.ts";
export type { HintedChannel } from "./routes/route-graph.ts";
