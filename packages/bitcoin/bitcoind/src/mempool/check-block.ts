import {
  type Ledger,
  maxBlockWeight,
  pointText,
  type Transaction,
  type TxOutput,
} from "@leaderlab/ledger";
import { notSimulated } from "../protocol/rpc-error.ts";
import { sumAmounts } from "../wallet/wallet.ts";
import {
  type Candidate,
  checkAmounts,
  findUnspent,
  isInUtxoSet,
  missingInputs,
  type Rejection,
} from "./accept.ts";
import { findMalformation } from "./standardness.ts";

/**
 * Checks the transactions of the next block against the rules of consensus, apart from their
 * scripts. Mirrors: Bitcoin Core TestBlockValidity.
 */
export function precheckBlock(
  ledger: Ledger,
  transactions: readonly Transaction[],
): Candidate[] | Rejection {
  if (transactions.reduce((total, { weight }) => total + weight, 0) > maxBlockWeight)
    return { reason: "bad-blk-weight", detail: "ContextualCheckBlock : weight limit failed" };
  const { chain } = ledger;
  const candidates: Candidate[] = [];
  /** The outputs that the block has created or, if undefined, spent so far. */
  const changes = new Map<string, TxOutput | undefined>();
  for (const transaction of transactions) {
    const { txid, inputs, outputs } = transaction;
    const rejection = checkWithoutInputs(ledger, transaction);
    if (rejection !== undefined) return rejection;
    const spent = inputs.flatMap((input) => {
      if (changes.has(pointText(input))) return changes.get(pointText(input)) ?? [];
      const isConfirmed = chain.transaction(input.txid)?.height !== undefined;
      return isConfirmed ? (findUnspent(chain, input) ?? []) : [];
    });
    if (spent.some(({ amount }) => amount === 0n))
      throw notSimulated("spending an output of 0 satoshis");
    const candidate = { transaction, spent, fee: sumAmounts(spent) - sumAmounts(outputs) };
    const problem =
      spent.length < inputs.length
        ? { reason: missingInputs, detail: "CheckTxInputs: inputs missing/spent" }
        : checkAmounts(ledger, candidate);
    if (problem) return { ...problem, detail: `${problem.detail} in transaction ${txid}` };
    if (ledger.findTimeLock(chain, transaction) === "relative")
      return {
        reason: "bad-txns-nonfinal",
        detail: `contains a non-BIP68-final transaction ${txid}`,
      };
    for (const input of inputs) changes.set(pointText(input), undefined);
    for (const [index, output] of outputs.entries())
      changes.set(pointText({ txid, index }), output);
    candidates.push(candidate);
  }
  return candidates;
}

function checkWithoutInputs(ledger: Ledger, transaction: Transaction): Rejection | undefined {
  const reason = findMalformation(ledger, transaction);
  if (reason === "coinbase") return { reason: "bad-cb-multiple", detail: "more than one coinbase" };
  // The other malformations only keep a transaction from being relayed.
  if (reason?.startsWith("bad-txns"))
    return { reason, detail: `Transaction check failed (tx hash ${transaction.txid}) ` };
  if (ledger.findTimeLock(ledger.chain, transaction) === "absolute")
    return { reason: "bad-txns-nonfinal", detail: "non-final transaction" };
  return isInUtxoSet(ledger.chain, transaction)
    ? { reason: "bad-txns-BIP30", detail: "tried to overwrite transaction" }
    : undefined;
}
