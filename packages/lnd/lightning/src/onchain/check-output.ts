import type { Ledger, TxOutput } from "@leaderlab/ledger";
import { LndError } from "@leaderlab/lnd-node";

/** The total supply of bitcoin, in satoshis. */
const maxAmount = 2_100_000_000_000_000n;

/**
 * Throws an `LndError` for an output that no node would relay. Mirrors: btcwallet txrules
 * CheckOutput.
 */
export function checkOutput({ amount, script }: TxOutput, ledger: Ledger): void {
  if (amount < 0n) throw new LndError("outputNegative");
  if (amount > maxAmount) throw new LndError("outputTooLarge");
  // OP_RETURN outputs are never spent, so they cannot be dust.
  if (!script.startsWith("6a") && amount < ledger.dustThreshold(script))
    throw new LndError("outputDust");
}
