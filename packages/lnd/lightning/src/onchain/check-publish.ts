import { workInTurns } from "@leaderlab/clock";
import type { Ledger, Transaction } from "@leaderlab/ledger";
import { LndError } from "@leaderlab/lnd-node";
import { formatOutpoint, sumAmounts } from "./coins.ts";

/**
 * Checks a transaction that a client has built, as the chain backend's mempool would. Rejects with
 * an `LndError`.
 */
export async function checkPublishable(ledger: Ledger, transaction: Transaction): Promise<void> {
  const { chain } = ledger;
  if (chain.transaction(transaction.txid) !== undefined) return;
  const spent = transaction.inputs.flatMap((input) => chain.outputOf(input) ?? []);
  if (spent.length < transaction.inputs.length) throw new LndError("doubleSpend");
  const timeLock = ledger.findTimeLock(chain, transaction);
  if (timeLock) throw new LndError(timeLock === "absolute" ? "notFinal" : "sequenceLocked");
  const fee = sumAmounts(spent) - sumAmounts(transaction.outputs);
  if (fee < 0n) throw new LndError("inputsBelowOutputs");
  const isDust = transaction.outputs.some(
    ({ amount, script }) => !script.startsWith("6a") && amount < ledger.dustThreshold(script),
  );
  if (isDust) throw new LndError("dustRejected");
  if (fee < BigInt(Math.ceil(transaction.weight / 4))) throw new LndError("insufficientFee");
  const index = await workInTurns(ledger.verifyInputs(transaction, spent), 1);
  const invalid = transaction.inputs[index];
  if (invalid)
    throw new LndError("invalidSignature", `${transaction.txid}:${index}`, formatOutpoint(invalid));
}
