import type { Outpoint, SpendOrder } from "@leaderlab/ledger";
import { LndError } from "@leaderlab/lnd-node";
import { type Account, defaultAccounts } from "./accounts.ts";

/** Coin selection options: which coins a transaction may spend, and at what fee rate. */
export interface CoinSelectionOptions {
  /** The fee rate in satoshis per 1,000 weight units. */
  readonly satPerKw: bigint;
  readonly minConfirmations: number;
  /** Whether to pick coins at random instead of largest first. */
  readonly isRandom: boolean;
  /** The only coins that may be spent. Empty allows any. */
  readonly from?: readonly Outpoint[];
  /** The account that pays, and that gets the change. Default: the default accounts. */
  readonly account?: Account | undefined;
}

/** Describes a transaction to build from the wallet's coins. */
export interface SpendParams
  extends CoinSelectionOptions,
    Pick<SpendOrder, "outputs" | "isAll" | "given" | "changeIndex" | "estimator" | "isSorted"> {
  /** The script that receives the remainder. Default: a new change address. */
  readonly remainderScript?: string;
  /** The type of the change address. Default: taproot. */
  readonly changeKind?: "taproot" | "witness";
}

/** The coins cannot pay for a transaction. */
export class InsufficientFundsError extends LndError<"insufficientFunds"> {
  /** The satoshis that the outputs and the fee need, if every eligible coin is spent. */
  readonly needed: bigint;

  constructor(needed: bigint) {
    super("insufficientFunds");
    this.needed = needed;
  }
}

/** Scripts of the right size, for estimating fees without using up an address. */
export const placeholderScripts = {
  taproot: `5120${"00".repeat(32)}`,
  witness: `0014${"00".repeat(20)}`,
} as const;

/** Returns the account that gets the change. */
export function getChangeAccount({ account, changeKind = "taproot" }: SpendParams): Account {
  return account ?? defaultAccounts[changeKind];
}

export function getChangeKind(params: SpendParams): keyof typeof placeholderScripts {
  return getChangeAccount(params).kind === "taproot" ? "taproot" : "witness";
}
