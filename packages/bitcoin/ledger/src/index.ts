/**
 * A simulated regtest chain and Lightning network, as a synchronous state machine.
 *
 * @example
 * const ledger = new Ledger(() => clock.unixNow());
 * ledger.fund(script, 100_000n);
 * ledger.mine(6);
 * @module
 */

export { addressToScript, decodeAddress, scriptToAddress } from "./chain/address-codec.ts";
export { deriveSpendingKey } from "./chain/addresses.ts";
export {
  buildCoinbase,
  type ChainBlock,
  encodeBlock,
  getMedianTime,
  getParentHash,
  mineBlock,
  subsidyAt,
} from "./chain/block.ts";
export { bytesToHex, hexToBytes } from "./chain/bytes.ts";
export {
  Chain,
  checkBlockCount,
  coinbaseMaturity,
  maxBlocks,
  maxBlockWeight,
} from "./chain/chain.ts";
export {
  findOutput,
  findTransaction,
  listDoubleSpends,
  listRemovedFamily,
  listWinners,
} from "./chain/conflicts.ts";
export { decodeDetails, disassemble } from "./chain/decode.ts";
export { decodeRawTransaction } from "./chain/decode-raw.ts";
export { type AddressRecord, feeIncrement, type ReplacementKind } from "./chain/double-spend.ts";
export { checkFaucetAmount, faucetKeySeed } from "./chain/faucet.ts";
export type { CoinLease } from "./chain/leases.ts";
export { LedgerError } from "./chain/ledger-error.ts";
export { getVsize, maxChainLength, sortParentsFirst } from "./chain/mempool-chains.ts";
export type { NamedAccount } from "./chain/named-accounts.ts";
export type { FundedPsbt, PsbtParts } from "./chain/psbt.ts";
export type { RemovedTransaction } from "./chain/removed-transactions.ts";
export { formatMoney, sumFees } from "./chain/replacement-rules.ts";
export { isPushOnly } from "./chain/script/parse-script.ts";
export { classifyScript, readWitnessProgram, type ScriptType } from "./chain/script-types.ts";
export type { CoinLock, OwnCoin, Selection, SpendOrder } from "./chain/spend.ts";
export { lockTimeThreshold, replaceableSequence } from "./chain/time-locks.ts";
export {
  encodeLegacyTransaction,
  type Outpoint,
  pointText,
  readTransaction,
  type Transaction,
  type TxOutput,
} from "./chain/transaction.ts";
export type { ChainTransaction, Coin } from "./chain/transaction-index.ts";
export { findInputFailure } from "./chain/verify.ts";
export { Channel, type Htlc } from "./channels/channel.ts";
export type {
  ChannelAcceptance,
  ChannelLimits,
  ChannelProposal,
  CommitmentType,
  SideTerms,
} from "./channels/channel-terms.ts";
export type { Contract, DeferredClose } from "./channels/closing.ts";
export type { ChannelPolicy } from "./channels/policy.ts";
export type { ChannelRole } from "./contracts/channel-role.ts";
export type { PendingSweep, SweepParams } from "./contracts/sweep-input.ts";
export type { SweepWallet } from "./contracts/sweeper.ts";
export { findNextChannel } from "./htlcs/choose-channel.ts";
export type {
  ArrivedHtlc,
  AttemptChange,
  FailedHtlc,
  ForwardChanges,
  Forwarder,
  HeldForward,
  HtlcAmount,
  HtlcKey,
  HtlcProgress,
  KeptPayment,
  SentPayment,
  StuckPayment,
} from "./htlcs/htlc-progress.ts";
export type { HtlcRefusal, InvoiceRefusal, WireFailure } from "./htlcs/htlc-refusal.ts";
export { Ledger } from "./ledger.ts";
export type { ChannelChange, GraphChange, HtlcNotice, LedgerEvent } from "./network/events.ts";
export type { LedgerNode } from "./network/ledger-node.ts";
export { checkReorgDepth, type ReorgOutcome } from "./network/miner.ts";
export type { OpenOrder } from "./network/openings.ts";
export type { EdgeProbability } from "./routes/find-route.ts";
export { GraphView } from "./routes/graph-view.ts";
export type { CustomRecords, Route } from "./routes/route.ts";
export type { HintedChannel } from "./routes/route-graph.ts";
