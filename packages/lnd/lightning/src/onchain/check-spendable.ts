import type { Ledger, LedgerError, Transaction } from "@leaderlab/ledger";
import { LndError } from "@leaderlab/lnd-node";

/** Throws an `LndError` if the mempool refuses a transaction because of the coins that it spends. */
export function checkSpendable({ chain }: Ledger, transaction: Transaction): void {
  try {
    chain.checkSpend(transaction);
  } catch (error) {
    if (isLedgerError(error, "immatureCoinbase")) throw new LndError("notFinal");
    throw isLedgerError(error, "missingInput") ? new LndError("doubleSpend") : error;
  }
  if (chain.limits.findExceededLimit(transaction)) throw new LndError("mempoolChainTooLong");
}

/** Returns whether an error is a `LedgerError` with the given reason. */
export function isLedgerError(error: unknown, reason: LedgerError["reason"]): error is LedgerError {
  return error instanceof Error && error.name === "LedgerError" && "reason" in error
    ? error.reason === reason
    : false;
}
