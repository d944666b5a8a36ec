import type { ChainTransaction, Ledger } from "@leaderlab/ledger";

/**
 * Sorts transactions as btcwallet stores them: by block, and within one in the block's order. The
 * unconfirmed ones follow, by their hash, whose bytes are the reverse of the txid's.
 */
export function inWalletOrder(
  transactions: readonly ChainTransaction[],
  chain: Ledger["chain"],
): ChainTransaction[] {
  const positions = new Map<string, number>();
  for (const height of new Set(transactions.flatMap((tx) => tx.height ?? [])))
    chain
      .blockAt(height)
      ?.transactions.forEach(({ txid }, index) => void positions.set(txid, index));
  const getPosition = ({ txid }: ChainTransaction) => positions.get(txid) ?? 0;
  const mined = transactions
    .filter(({ height }) => height !== undefined)
    .sort((a, b) => getSortHeight(a) - getSortHeight(b) || getPosition(a) - getPosition(b));
  return [...mined, ...sortByHash(transactions.filter(({ height }) => height === undefined))];
}

/**
 * Puts unconfirmed transactions first, and then the newer blocks. The order within each stays.
 * Deviates: before 0.22, lnd's sort can shuffle a block if it lists more than 12 transactions.
 */
export function newestFirst(transactions: readonly ChainTransaction[]): ChainTransaction[] {
  return transactions.toSorted((a, b) => getSortHeight(b) - getSortHeight(a));
}

/** Puts the older blocks first, and unconfirmed transactions last. The order within each stays. */
export function oldestFirst(transactions: readonly ChainTransaction[]): ChainTransaction[] {
  return transactions.toSorted((a, b) => getSortHeight(a) - getSortHeight(b));
}

function getSortHeight({ height = Number.MAX_SAFE_INTEGER }: ChainTransaction): number {
  return height;
}

function sortByHash(transactions: readonly ChainTransaction[]): ChainTransaction[] {
  return transactions
    .map((tx) => ({ tx, hash: Buffer.from(tx.txid, "hex").reverse() }))
    .sort((a, b) => a.hash.compare(b.hash))
    .map(({ tx }) => tx);
}
