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
