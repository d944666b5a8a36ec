import { LedgerError } from "../ledger-error.ts";
import { type ChainBlock, coinbaseOf, genesis, mineBlock, subsidyAt } from "./block.ts";
import { type Outpoint, pointText, type Transaction, type TxOutput } from "./transaction.ts";

/** An output that was not spent. */
export interface Coin extends Outpoint, TxOutput {
  /** The block that has it; undefined while it waits for one. */
  readonly height: number | undefined;
}

/** A transaction with its place. */
export interface ChainTransaction extends Transaction {
  readonly height: number | undefined;
  /** Unix seconds: its block's time, or when it was seen first. */
  readonly timestamp: number;
}

/** A chain of more blocks is not kept. */
const maxBlocks = 100_000;
/** One call mines no more. */
const maxMined = 1000;
/** A block takes no more, so that its transactions stay below a million bytes. */
const maxPerBlock = 2000;

/** A regtest chain: blocks, coins, and transactions that wait for a block. Coins can be spent at once. */
export class Chain {
  readonly #unixNow: () => number;
  readonly #blocks: ChainBlock[] = [genesis];
  readonly #byHash = new Map<string, ChainBlock>([[genesis.hash, genesis]]);
  readonly #transactions = new Map<string, ChainTransaction>();
  readonly #waiting: string[] = [];
  readonly #coins = new Map<string, Coin>();
  readonly #coinsOf = new Map<string, Set<string>>();
  readonly #spentBy = new Map<string, string>();
  /** The transactions that pay or spend a script's coins. */
  readonly #historyOf = new Map<string, Set<string>>();

  /** `unixNow` is the time in Unix milliseconds. */
  constructor(unixNow: () => number) {
    this.#unixNow = unixNow;
  }

  get tip(): ChainBlock {
    return this.#blocks.at(-1) as ChainBlock;
  }

  blockAt(height: number): ChainBlock | undefined {
    return this.#blocks[height];
  }

  /** Those above a height. */
  blocksAfter(height: number): readonly ChainBlock[] {
    return this.#blocks.slice(Math.max(0, height + 1));
  }

  blockOf(hash: string): ChainBlock | undefined {
    return this.#byHash.get(hash);
  }

  transaction(txid: string): ChainTransaction | undefined {
    return this.#transactions.get(txid);
  }

  /** The transaction that spends an output. */
  spenderOf(outpoint: Outpoint): ChainTransaction | undefined {
    const txid = this.#spentBy.get(pointText(outpoint));
    return txid === undefined ? undefined : this.#transactions.get(txid);
  }

  /** What a script can spend, the oldest coin first. */
  coinsOf(script: string): readonly Coin[] {
    return [...this.eachCoinOf(script)];
  }

  /** The same, for a caller that does not need all of them. */
  *eachCoinOf(script: string): Iterable<Coin> {
    for (const point of this.#coinsOf.get(script) ?? []) yield this.#coins.get(point) as Coin;
  }

  /** The transactions that pay a script or spend from it, the oldest first. */
  historyOf(script: string): readonly ChainTransaction[] {
    return [...(this.#historyOf.get(script) ?? [])].flatMap(
      (txid) => this.#transactions.get(txid) ?? [],
    );
  }

  /** The output that an input spends. */
  outputOf({ txid, index }: Outpoint): TxOutput | undefined {
    return this.#transactions.get(txid)?.outputs[index];
  }

  /** All coins, in satoshis. */
  get supply(): bigint {
    return [...this.#coins.values()].reduce((sum, { amount }) => sum + amount, 0n);
  }

  /** Takes a transaction, which then waits for a block. Throws a LedgerError when it spends what is not there. */
  broadcast(transaction: Transaction): ChainTransaction {
    const known = this.#transactions.get(transaction.txid);
    if (known !== undefined) return known;
    this.checkSpend(transaction);
    const timestamp = Math.floor(this.#unixNow() / 1000);
    this.#waiting.push(transaction.txid);
    for (const input of transaction.inputs) {
      this.#spend(this.#coins.get(pointText(input)) as Coin, transaction.txid);
    }
    return this.#add({ ...transaction, height: undefined, timestamp });
  }

  /** Throws the LedgerError that `broadcast` would throw. */
  checkSpend(transaction: Transaction): void {
    if (this.#transactions.has(transaction.txid)) return;
    const seen = new Set<string>();
    for (const point of transaction.inputs.map(pointText)) {
      if (!this.#coins.has(point) || seen.has(point)) throw new LedgerError("missingInput", point);
      seen.add(point);
    }
    if (seen.size === 0 || this.#feeOf(transaction) < 0n) throw new LedgerError("overspent");
  }

  /** Drops a waiting transaction so that it can be replaced; returns false when it is confirmed or has a child. */
  evict(txid: string): boolean {
    const at = this.#waiting.indexOf(txid);
    if (at < 0) return false;
    const { inputs, outputs } = this.#transactions.get(txid) as ChainTransaction;
    if (outputs.some((_output, index) => this.spenderOf({ txid, index }))) return false;
    this.#waiting.splice(at, 1);
    this.#transactions.delete(txid);
    for (const [index, { script }] of outputs.entries()) {
      this.#coins.delete(pointText({ txid, index }));
      this.#coinsOf.get(script)?.delete(pointText({ txid, index }));
    }
    for (const input of inputs) {
      const output = this.outputOf(input) as TxOutput;
      const height = this.#transactions.get(input.txid)?.height;
      this.#spentBy.delete(pointText(input));
      this.#coins.set(pointText(input), { ...input, ...output, height });
      this.#coinsOf.get(output.script)?.add(pointText(input));
    }
    return true;
  }

  /**
   * Finds blocks; each takes what waits, and pays its subsidy and the fees to a script. The last one is found now, and
   * those before it are `spacingSeconds` apart.
   */
  mine(count: number, script: string, spacingSeconds = 0): readonly ChainBlock[] {
    this.check(count);
    const now = Math.floor(this.#unixNow() / 1000);
    return Array.from({ length: count }, (_value, index) =>
      this.#mineOne(script, now - (count - 1 - index) * spacingSeconds),
    );
  }

  /** Throws a LedgerError when this many blocks cannot be found. */
  check(count: number): void {
    if (!Number.isInteger(count) || count < 1 || count > maxMined) {
      throw new LedgerError("blockCount", count, maxMined);
    }
    if (this.#blocks.length + count > maxBlocks) throw new LedgerError("chainIsFull", maxBlocks);
  }

  #mineOne(script: string, foundAt: number): ChainBlock {
    const parent = this.tip;
    const height = parent.height + 1;
    const taken = this.#waiting
      .splice(0, maxPerBlock)
      .map((txid) => this.#transactions.get(txid) as ChainTransaction);
    const fees = taken.reduce((total, one) => total + this.#feeOf(one), 0n);
    const coinbase = coinbaseOf(height, { amount: subsidyAt(height) + fees, script });
    // A block is later than the one before it.
    const timestamp = Math.max(foundAt, parent.timestamp + 1);
    const block = mineBlock(parent, timestamp, [coinbase, ...taken]);
    this.#blocks.push(block);
    this.#byHash.set(block.hash, block);
    for (const transaction of block.transactions) this.#add({ ...transaction, height, timestamp });
    return block;
  }

  #feeOf({ inputs, outputs }: Transaction): bigint {
    const spent = inputs.map(
      ({ txid, index }) => this.#transactions.get(txid)?.outputs[index]?.amount ?? 0n,
    );
    return spent.reduce((total, amount) => total + amount, 0n) - sum(outputs);
  }

  /** Its outputs are new coins, or get their height. */
  #add(transaction: ChainTransaction): ChainTransaction {
    const { txid, height, outputs } = transaction;
    const isNew = !this.#transactions.has(txid);
    this.#transactions.set(txid, transaction);
    for (const [index, output] of outputs.entries()) {
      const point = pointText({ txid, index });
      // The subsidy ends after some thousand blocks.
      if (output.amount === 0n || (!isNew && !this.#coins.has(point))) continue;
      this.#coins.set(point, { ...output, txid, index, height });
      const points = this.#coinsOf.get(output.script) ?? new Set();
      this.#coinsOf.set(output.script, points.add(point));
      this.#note(output.script, txid);
    }
    return transaction;
  }

  #spend(coin: Coin, by: string): void {
    const point = pointText(coin);
    this.#coins.delete(point);
    this.#coinsOf.get(coin.script)?.delete(point);
    this.#spentBy.set(point, by);
    this.#note(coin.script, by);
  }

  #note(script: string, txid: string): void {
    this.#historyOf.set(script, (this.#historyOf.get(script) ?? new Set()).add(txid));
  }
}

function sum(coins: readonly { readonly amount: bigint }[]): bigint {
  return coins.reduce((total, { amount }) => total + amount, 0n);
}
