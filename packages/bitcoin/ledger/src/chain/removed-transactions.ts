import { convertedTable, type StateTable, TrackedMap } from "../state/state-table.ts";
import { LedgerError } from "./ledger-error.ts";
import { type Outpoint, pointText, type TxOutput } from "./transaction.ts";
import { addToIndex, type ChainTransaction } from "./transaction-index.ts";

/** A transaction that is no longer on the chain or in the mempool. It has no height. */
export interface RemovedTransaction extends ChainTransaction {
  /**
   * With `replaced`, a transaction in the mempool spends one of its inputs, or one of an ancestor's.
   * With `conflict`, a transaction in a block does. With `reorg`, it is the coinbase of a
   * disconnected block, or descends from one.
   */
  readonly reason: "replaced" | "conflict" | "reorg";
  /** The transaction that took its place or its ancestor's. It may have been removed since. */
  readonly replacedBy?: string | undefined;
  /** The output that each of its inputs spent. */
  readonly spent: readonly TxOutput[];
}

const maxRemoved = 100_000;

/** The transactions that were replaced or reorganized away. Wallets still know them. */
export class RemovedTransactions {
  readonly #byId = new TrackedMap<RemovedTransaction>();
  /** Transactions by the scripts that they pay to or spend from, and by the outpoints that they spend. */
  readonly #byKey = new Map<string, Set<RemovedTransaction>>();

  get(txid: string): RemovedTransaction | undefined {
    return this.#byId.get(txid);
  }

  /** Returns those that pay to or spend from a script, in the order of their removal. */
  historyOf(script: string): readonly RemovedTransaction[] {
    return [...(this.#byKey.get(script) ?? [])];
  }

  /** Returns those that spend an output, in the order of their removal. */
  spendersOf(outpoint: Outpoint): readonly RemovedTransaction[] {
    return [...(this.#byKey.get(pointText(outpoint)) ?? [])];
  }

  /** Throws a LedgerError if no more transactions may be removed. */
  checkRoom(): void {
    if (this.#byId.size >= maxRemoved) throw new LedgerError("tooManyRemoved", maxRemoved);
  }

  add(transaction: RemovedTransaction): void {
    this.#byId.set(transaction.txid, transaction);
    for (const key of listKeys(transaction)) addToIndex(this.#byKey, key, transaction);
  }

  /** Forgets a transaction that has come back. */
  delete(txid: string): void {
    const transaction = this.#byId.get(txid);
    if (transaction === undefined) return;
    this.#byId.delete(txid);
    for (const key of listKeys(transaction)) this.#byKey.get(key)?.delete(transaction);
  }

  stateTable(): StateTable {
    return convertedTable(this.#byId, {
      toRow: (transaction) => transaction,
      restore: (transaction) => this.add(transaction),
    });
  }
}

function listKeys({ inputs, outputs, spent }: RemovedTransaction): readonly string[] {
  return [...inputs.map(pointText), ...[...spent, ...outputs].map(({ script }) => script)];
}
