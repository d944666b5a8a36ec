const texts = {
  missingInput: (point: string) => `the output ${point} does not exist or is already spent`,
  immatureCoinbase: (point: string) =>
    `the output ${point} is a block reward, which cannot be spent before 100 confirmations`,
  feeRate: (rate: number, max: number) =>
    `cannot set a fee rate of ${rate}: it must be a number from 1 to ${max} sat/vbyte`,
  overspent: () => "the outputs are worth more than the inputs",
  blockCount: (count: number, max: number) =>
    `cannot mine ${count} blocks: the count must be an integer from 1 to ${max}`,
  chainIsFull: (max: number) =>
    `the chain has reached its limit of ${max} blocks; start a new lab to mine more`,
  insufficientFunds: (available: bigint, needed: bigint) =>
    `the coins are worth ${available} satoshis, and ${needed} are needed`,
  closeFeeTooHigh: (fee: bigint, max: bigint) =>
    `the closing fee of ${fee} satoshis is above the funder's limit of ${max}`,
  replacementRejected: () =>
    "the earlier closing transaction cannot be replaced: it has confirmed, its outputs are spent, or the new fee rate is not at least 1 sat/vbyte higher",
  replacementRefused: (reason: string, detail: string) =>
    `the mempool refuses the replacement: ${reason}, ${detail}`,
  notInMempool: (txid: string) =>
    `the transaction ${txid} is not in the mempool. If it has been replaced, use the txid of its replacement`,
  alreadyConfirmed: (txid: string, confirmations: number) =>
    `the transaction ${txid} has confirmed. A reorg of depth ${confirmations} can undo that`,
  foreignTransaction: (txid: string) =>
    `the lab cannot sign a replacement of ${txid}. It replaces only what fund or its bitcoind's wallet sent`,
  linkedDeposit: (txid: string) =>
    `this would also affect the unrelated payment ${txid}, which spends the change of an earlier one because the faucet had no other coin. Before you send them, mine a block for each payment`,
  channelReorg: (txid: string, role: string, maxDepth: number) =>
    `leaderlab does not simulate a reorg that reaches a channel's ${role} (${txid}). ${maxDepth > 0 ? `Reorganize at most ${maxDepth} of the last blocks, or mine more first` : "Mine more blocks first"}`,
  channelReplaced: (txid: string, role: string) =>
    `leaderlab does not simulate replacing a channel's ${role} (${txid}), or a transaction that it depends on`,
  sweepLeftOut: (txid: string) =>
    `leaderlab does not simulate leaving a sweep (${txid}) out of a block, because lnd would raise its fee. Mine it first`,
  reorgDepth: (depth: number, max: number) =>
    `cannot reorganize ${depth} blocks: the depth must be an integer from 1 to ${max}`,
  tooManyRemoved: (max: number) =>
    `the chain has reached its limit of ${max} replaced transactions; start a new lab`,
  faucetAmount: () => "the faucet pays from 1000 satoshis to 1000 bitcoins",
  unknownNode: (identity: string) => `no node ${identity} is on this network`,
  samePeers: () => "a node cannot connect to itself",
  tooManyChannels: (max: number) => `the lab has ${max} channels, which is the limit`,
} as const;

type Texts = typeof texts;

/** An operation that the ledger rejects. */
export class LedgerError extends Error {
  override readonly name = "LedgerError";
  readonly reason: keyof Texts;
  /** The values in the message. */
  readonly args: readonly unknown[];
  /** The gRPC status to report. lnd uses UNKNOWN for errors without a specific code. */
  readonly code = "UNKNOWN";

  constructor(
    ...[reason, ...args]: { [R in keyof Texts]: [R, ...Parameters<Texts[R]>] }[keyof Texts]
  ) {
    super((texts[reason] as (...args: readonly unknown[]) => string)(...args));
    this.reason = reason;
    this.args = args;
  }
}
