import type { Chain } from "./chain.ts";
import { getVsize } from "./mempool-chains.ts";
import type { Transaction } from "./transaction.ts";

/** Why the mempool refuses a replacement, in bitcoind's words. */
export interface ReplacementRejection {
  readonly reason:
    | "bad-txns-spends-conflicting-tx"
    | "insufficient fee"
    | "too many potential replacements"
    | "replacement-adds-unconfirmed";
  readonly detail: string;
}

const maxReplaced = 100;

/**
 * Checks a transaction against the unconfirmed ones that spend the same coins.
 * These are the rules of BIP 125, except that those need not signal. Mirrors: Bitcoin Core
 * MemPoolAccept::ReplacementChecks, with an incremental relay fee of 1 sat/vbyte.
 */
export function findReplacementRejection(
  chain: Chain,
  transaction: Transaction,
): ReplacementRejection | undefined {
  const { relatives } = chain;
  const { txid, inputs } = transaction;
  const conflicts = relatives.listConflicts(transaction);
  const isSpendable = inputs.every((input) => chain.replaceableCoinAt(input));
  if (conflicts.length === 0 || !isSpendable) return undefined;
  const ancestor = relatives.withAncestors(transaction).find((tx) => conflicts.includes(tx));
  if (ancestor !== undefined) {
    const detail = `${txid} spends conflicting transaction ${ancestor.txid}`;
    return { reason: "bad-txns-spends-conflicting-tx", detail };
  }
  const tooCheap = (problem: string) =>
    ({ reason: "insufficient fee", detail: `rejecting replacement ${txid}${problem}` }) as const;
  const getRate = (tx: Transaction) => (chain.calculateFee(tx) * 1000n) / BigInt(getVsize(tx));
  const rate = getRate(transaction);
  const oldRate = conflicts.map(getRate).find((other) => rate <= other);
  if (oldRate !== undefined)
    return tooCheap(`; new feerate ${formatRate(rate)} <= old feerate ${formatRate(oldRate)}`);
  const replaced = relatives.listReplaced(transaction);
  if (replaced.length > maxReplaced) {
    const reason = "too many potential replacements";
    const detail = `rejecting replacement ${txid}; ${reason} (${replaced.length} > ${maxReplaced})`;
    return { reason, detail };
  }
  const oldParents = new Set(conflicts.flatMap((tx) => tx.inputs.map((input) => input.txid)));
  const index = inputs.findIndex(
    (input) => !oldParents.has(input.txid) && chain.transaction(input.txid)?.height === undefined,
  );
  if (index >= 0) {
    const detail = `replacement ${txid} adds unconfirmed input, idx ${index}`;
    return { reason: "replacement-adds-unconfirmed", detail };
  }
  const [fee, oldFees] = [chain.calculateFee(transaction), sumFees(chain, replaced)];
  if (fee < oldFees)
    return tooCheap(`, less fees than conflicting txs; ${formatLess(fee, oldFees)}`);
  const relayFee = BigInt(getVsize(transaction));
  return fee - oldFees < relayFee
    ? tooCheap(`, not enough additional fees to relay; ${formatLess(fee - oldFees, relayFee)}`)
    : undefined;
}

/** Returns the total fee of transactions on the chain or in the mempool. */
export function sumFees(chain: Chain, transactions: readonly Transaction[]): bigint {
  return transactions.reduce((total, member) => total + chain.calculateFee(member), 0n);
}

/** Formats satoshis as bitcoins, with at least two decimals. Mirrors: Bitcoin Core FormatMoney. */
export function formatMoney(satoshis: bigint): string {
  return formatBitcoins(satoshis).replace(/0{1,6}$/, "");
}

function formatBitcoins(satoshis: bigint): string {
  const digits = String(satoshis).padStart(9, "0");
  return `${digits.slice(0, -8)}.${digits.slice(-8)}`;
}

function formatRate(satPerKvb: bigint): string {
  return `${formatBitcoins(satPerKvb)} BTC/kvB`;
}

function formatLess(less: bigint, more: bigint): string {
  return `${formatMoney(less)} < ${formatMoney(more)}`;
}
