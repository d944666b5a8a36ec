import { type Outpoint, pointText, type Transaction, type TxOutput } from "./transaction.ts";

/** An unspent transaction output (UTXO). */
export interface Coin extends Outpoint, TxOutput {
  /** The height of its block, or undefined while it is unconfirmed. */
  readonly height: number | undefined;
}

/** A transaction with its confirmation status. */
export interface ChainTransaction extends Transaction {
  readonly height: number | undefined;
  /** Its block's time, or when it was first seen, in Unix seconds. */
  readonly timestamp: number;
  /** The height of the chain when it entered the mempool. Earlier releases did not save it. */
  readonly entryHeight?: number;
}

/** The transactions of the best chain and the mempool, with the UTXO set and the indexes they imply. */
export class TransactionIndex {
  readonly #transactions = new Map<string, ChainTransaction>();
  readonly #coins = new Map<string, Coin>();
  readonly #coinsByScript = new Map<string, Set<string>>();
  readonly #spentBy = new Map<string, string>();
  /** The IDs of the transactions that pay to or spend from each script. */
  readonly #historyByScript = new Map<string, Set<string>>();

  transaction(txid: string): ChainTransaction | undefined {
    return this.#transactions.get(txid);
  }

  /** Returns the transaction that spends an output, if any. */
  spenderOf(outpoint: Outpoint): ChainTransaction | undefined {
    const txid = this.#spentBy.get(pointText(outpoint));
    return txid === undefined ? undefined : this.#transactions.get(txid);
  }

  /** Returns a script's unspent outputs, oldest first. */
  coinsOf(script: string): readonly Coin[] {
    return [...this.eachCoinOf(script)];
  }

  /** Like `coinsOf`, but lazy. */
  *eachCoinOf(script: string): Iterable<Coin> {
    for (const point of this.#coinsByScript.get(script) ?? []) yield this.#coins.get(point) as Coin;
  }

  /** Returns the transactions that pay to or spend from a script, oldest first. */
  historyOf(script: string): readonly ChainTransaction[] {
    return [...(this.#historyByScript.get(script) ?? [])].map(
      (txid) => this.#transactions.get(txid) as ChainTransaction,
    );
  }

  /** Returns an output unless it is spent, also if only by a transaction in the mempool. */
  coinAt(outpoint: Outpoint): Coin | undefined {
    return this.#coins.get(pointText(outpoint));
  }

  /** Returns the output that an outpoint refers to. */
  outputOf({ txid, index }: Outpoint): TxOutput | undefined {
    return this.#transactions.get(txid)?.outputs[index];
  }

  /** Returns an output unless a block has spent it. A transaction in the mempool may spend it. */
  replaceableCoinAt(outpoint: Outpoint): Coin | undefined {
    const spender = this.spenderOf(outpoint);
    if (spender === undefined) return this.coinAt(outpoint);
    return spender.height === undefined ? this.#toCoin(outpoint) : undefined;
  }

  /** Returns the fee of a transaction whose inputs are on the chain or in the mempool. */
  calculateFee({ inputs, outputs }: Transaction): bigint {
    return sum(inputs.flatMap((input) => this.outputOf(input) ?? [])) - sum(outputs);
  }

  /** The total value of all unspent outputs, in satoshis. */
  get supply(): bigint {
    return sum([...this.#coins.values()]);
  }

  /** Adds a transaction whose inputs are unspent, or updates the height of a known one. */
  protected index(transaction: ChainTransaction): void {
    const { txid, height, inputs, outputs } = transaction;
    if (!this.#transactions.has(txid)) {
      for (const input of inputs) this.#spend(this.coinAt(input) as Coin, txid);
    }
    this.#transactions.set(txid, transaction);
    for (const [index, output] of outputs.entries()) {
      // Skip zero-value outputs, such as witness commitments and rewards that have halved to nothing.
      if (output.amount === 0n || this.#spentBy.has(pointText({ txid, index }))) continue;
      this.#addCoin({ ...output, txid, index, height });
      addToIndex(this.#historyByScript, output.script, txid);
    }
  }

  /** Removes a transaction whose outputs are unspent, and gives its inputs back. */
  protected unindex({ txid, inputs, outputs }: Transaction): void {
    this.#transactions.delete(txid);
    for (const [index, output] of outputs.entries()) {
      this.#deleteCoin({ ...output, txid, index });
      this.#historyByScript.get(output.script)?.delete(txid);
    }
    for (const input of inputs) {
      const coin = this.#toCoin(input);
      this.#spentBy.delete(pointText(input));
      this.#addCoin(coin);
      this.#historyByScript.get(coin.script)?.delete(txid);
    }
  }

  #toCoin({ txid, index }: Outpoint): Coin {
    const { outputs, height } = this.#transactions.get(txid) as ChainTransaction;
    return { ...(outputs[index] as TxOutput), txid, index, height };
  }

  #spend(coin: Coin, spenderTxid: string): void {
    this.#deleteCoin(coin);
    this.#spentBy.set(pointText(coin), spenderTxid);
    this.#historyByScript.get(coin.script)?.add(spenderTxid);
  }

  #addCoin(coin: Coin): void {
    const point = pointText(coin);
    this.#coins.set(point, coin);
    addToIndex(this.#coinsByScript, coin.script, point);
  }

  #deleteCoin(coin: Outpoint & TxOutput): void {
    const point = pointText(coin);
    this.#coins.delete(point);
    this.#coinsByScript.get(coin.script)?.delete(point);
  }
}

/** Adds a value to the set that an index has for a key. */
export function addToIndex<T>(index: Map<string, Set<T>>, key: string, value: T): void {
  index.set(key, (index.get(key) ?? new Set<T>()).add(value));
}

function sum(outputs: readonly TxOutput[]): bigint {
  return outputs.reduce((total, { amount }) => total + amount, 0n);
}
