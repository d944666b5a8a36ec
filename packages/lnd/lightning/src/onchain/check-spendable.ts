import type { Ledger, LedgerError, Transaction } from "@leaderlab/ledger";
import { LndError } from "@leaderlab/lnd-node";

/** lnd's error for each reason for which the mempool refuses a replacement. */
const replacementErrors = {
  "bad-txns-spends-conflicting-tx": "spendsConflict",
  "insufficient fee": "insufficientFee",
  "too many potential replacements": "tooManyReplacements",
  "replacement-adds-unconfirmed": "replacementAddsUnconfirmed",
} as const;

/** Throws an `LndError` if the mempool refuses a transaction because of the coins that it spends. */
export function checkSpendable(
  ledger: Ledger,
  transaction: Transaction,
  { mayReplace = false } = {},
): void {
  const { chain } = ledger;
  try {
    const rejection = mayReplace ? ledger.replacements.check(transaction) : undefined;
    if (rejection) throw new LndError(replacementErrors[rejection.reason]);
    chain.checkSpend(transaction, { mayReplace });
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
