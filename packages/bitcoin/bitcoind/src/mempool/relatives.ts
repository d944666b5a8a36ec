import { type Chain, getVsize, type Transaction } from "@leaderlab/ledger";
import { sumAmounts } from "../wallet/wallet.ts";

/** Returns the fee of a transaction whose inputs are on the chain or in the mempool. */
export function calculateFee(chain: Chain, { inputs, outputs }: Transaction): bigint {
  return sumAmounts(inputs.flatMap((input) => chain.outputOf(input) ?? [])) - sumAmounts(outputs);
}

/** Adds up the virtual sizes and the fees of transactions. */
export function summarize(chain: Chain, transactions: readonly Transaction[]) {
  return {
    count: transactions.length,
    size: transactions.reduce((total, member) => total + getVsize(member), 0),
    fees: transactions.reduce((total, member) => total + calculateFee(chain, member), 0n),
  };
}
