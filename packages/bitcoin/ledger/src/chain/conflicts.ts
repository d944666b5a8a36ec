import type { Chain } from "./chain.ts";
import type { Outpoint, Transaction, TxOutput } from "./transaction.ts";
import type { ChainTransaction } from "./transaction-index.ts";

/** Returns a transaction, even if it has been replaced or reorganized away. */
export function findTransaction(chain: Chain, txid: string): ChainTransaction | undefined {
  return chain.transaction(txid) ?? chain.removed.get(txid);
}

/** Returns an output, even if its transaction has been replaced or reorganized away. */
export function findOutput(chain: Chain, { txid, index }: Outpoint): TxOutput | undefined {
  return findTransaction(chain, txid)?.outputs[index];
}

/** Returns the other transactions that spend one of a transaction's inputs, including removed ones. */
export function listDoubleSpends(
  chain: Chain,
  { txid, inputs }: Transaction,
): readonly ChainTransaction[] {
  const spenders = inputs.flatMap((input) =>
    [chain.spenderOf(input) ?? [], chain.removed.spendersOf(input)].flat(),
  );
  return [...new Set(spenders)].filter((other) => other.txid !== txid);
}

/** Returns a removed transaction and its removed ancestors, or nothing if it is not removed. */
export function listRemovedFamily(
  chain: Chain,
  { txid }: Transaction,
): readonly ChainTransaction[] {
  const family = new Set([chain.removed.get(txid) ?? []].flat());
  for (const { inputs } of family) {
    for (const parent of inputs.flatMap((input) => chain.removed.get(input.txid) ?? []))
      family.add(parent);
  }
  return [...family];
}

/** Returns the transactions of the chain and the mempool that keep a removed one from confirming. */
export function listWinners(chain: Chain, transaction: Transaction): readonly ChainTransaction[] {
  const inputs = listRemovedFamily(chain, transaction).flatMap((member) => member.inputs);
  return [...new Set(inputs.flatMap((input) => chain.spenderOf(input) ?? []))];
}
