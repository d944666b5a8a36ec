import { type Chain, getVsize, sumFees, type Transaction } from "@leaderlab/ledger";
import { notSimulated } from "../protocol/rpc-error.ts";

const deltasKey = "fee deltas";
const maxDeltas = 1000;

/** Returns what `prioritisetransaction` has added to fees, in satoshis by txid. */
function getDeltas(chain: Chain): ReadonlyMap<string, bigint> {
  return (chain.bitcoindRecords.get(deltasKey) as Map<string, bigint> | undefined) ?? new Map();
}

/** Changes the fee that mining assumes for a transaction, until it confirms. */
export function addFeeDelta(chain: Chain, txid: string, delta: bigint): void {
  const deltas = new Map(getDeltas(chain));
  deltas.set(txid, (deltas.get(txid) ?? 0n) + delta);
  for (const [other, sum] of deltas)
    if (sum === 0n || chain.transaction(other)?.height !== undefined) deltas.delete(other);
  if (deltas.size > maxDeltas)
    throw notSimulated(`more than ${maxDeltas} prioritised transactions`);
  chain.bitcoindRecords.set(deltasKey, deltas);
}

/** Adds up the virtual sizes and the fees of transactions. `modifiedFees` includes their deltas. */
export function summarize(chain: Chain, transactions: readonly Transaction[]) {
  const deltas = getDeltas(chain);
  const fees = sumFees(chain, transactions);
  return {
    count: transactions.length,
    size: transactions.reduce((total, member) => total + getVsize(member), 0),
    fees,
    modifiedFees: transactions.reduce((total, { txid }) => total + (deltas.get(txid) ?? 0n), fees),
  };
}

/** Returns the IDs of the unconfirmed transactions that a delta has left without a fee, unless a child pays for them. */
export function listDeprioritised(chain: Chain): readonly string[] {
  const { relatives } = chain;
  const paysFee = (transaction: Transaction) =>
    summarize(chain, relatives.withAncestors(transaction)).modifiedFees > 0n;
  return [...getDeltas(chain).keys()].filter((txid) => {
    const transaction = chain.transaction(txid);
    if (transaction === undefined || transaction.height !== undefined) return false;
    const isFree = summarize(chain, [transaction]).modifiedFees <= 0n;
    const children = relatives.withDescendants(transaction).slice(1);
    return isFree && !children.some(paysFee);
  });
}
