import {
  convertedTable,
  listTable,
  type StateTable,
  type StateTables,
  TrackedMap,
} from "../state/state-table.ts";
import {
  buildCoinbase,
  type ChainBlock,
  genesis,
  getMedianTime,
  mineBlock,
  subsidyAt,
} from "./block.ts";
import { LedgerError } from "./ledger-error.ts";
import { MempoolChains } from "./mempool-chains.ts";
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

/** The maximum length of the chain. */
export const maxBlocks = 100_000;
/** The maximum number of blocks that one call may mine. */
const maxBlocksPerCall = 1000;
const maxTransactionsPerBlock = 2000;
/** The consensus limit, less room for the header and the coinbase. */
const maxBlockWeight = 4_000_000 - 4000;
/** The confirmations that a coinbase output needs before it can be spent. */
export const coinbaseMaturity = 100;

/** A regtest chain with its blocks, UTXO set and mempool. */
export class Chain {
  /** Plain data that the simulated bitcoind saves with the chain. Replace values; do not mutate. */
  readonly bitcoindRecords: Map<string, unknown> & StateTable = new TrackedMap();
  /** How the unconfirmed transactions depend on each other. */
  readonly relatives: MempoolChains = new MempoolChains(this);
  /**
   * The same, as the limits on chains count it. The faucet's payments stand for those of unrelated
   * senders, so its change does not tie them together.
   */
  readonly limits: MempoolChains = new MempoolChains(
    this,
    (outpoint) => !this.#faucetScripts.has(this.outputOf(outpoint)?.script ?? ""),
  );
  readonly #unixNow: () => number;
  readonly #blocks: ChainBlock[] = [genesis];
  readonly #byHash = new Map<string, ChainBlock>([[genesis.hash, genesis]]);
  readonly #transactions = new Map<string, ChainTransaction>();
  readonly #mempool = new TrackedMap<ChainTransaction>();
  readonly #coins = new Map<string, Coin>();
  readonly #coinsByScript = new Map<string, Set<string>>();
  readonly #spentBy = new Map<string, string>();
  /** The IDs of the transactions that pay to or spend from each script. */
  readonly #historyByScript = new Map<string, Set<string>>();
  readonly #faucetScripts = new Set<string>();

  /** `unixNow` returns the time in Unix milliseconds. */
  constructor(unixNow: () => number) {
    this.#unixNow = unixNow;
  }

  get tip(): ChainBlock {
    return this.#blocks.at(-1) as ChainBlock;
  }

  blockAt(height: number): ChainBlock | undefined {
    return this.#blocks[height];
  }

  /** Returns the blocks above a height. */
  blocksAfter(height: number): readonly ChainBlock[] {
    return this.#blocks.slice(Math.max(0, height + 1));
  }

  blockOf(hash: string): ChainBlock | undefined {
    return this.#byHash.get(hash);
  }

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
    return [...(this.#historyByScript.get(script) ?? [])].flatMap(
      (txid) => this.#transactions.get(txid) ?? [],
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

  /** The unconfirmed transactions, oldest first. */
  get mempool(): readonly ChainTransaction[] {
    return [...this.#mempool.values()];
  }

  /** Returns false for a coinbase output that has fewer than 100 confirmations. */
  isMature(coin: Coin): boolean {
    return !this.isRecentReward(coin) || this.#faucetScripts.has(coin.script);
  }

  /** Whether consensus forbids spending a coin in the next block, whatever `exemptFaucet` allows. */
  isRecentReward({ txid, height }: Coin): boolean {
    if (height === undefined || this.tip.height - height + 1 >= coinbaseMaturity) return false;
    return this.#blocks[height]?.transactions[0]?.txid === txid;
  }

  /** Lets a script spend its block rewards at once, and its change without a limit. */
  exemptFaucet(script: string): void {
    this.#faucetScripts.add(script);
  }

  /** The total value of all unspent outputs, in satoshis. */
  get supply(): bigint {
    return [...this.#coins.values()].reduce((sum, { amount }) => sum + amount, 0n);
  }

  /**
   * Adds a transaction to the mempool. Throws a LedgerError if its inputs are missing, immature
   * or insufficient.
   */
  broadcast(transaction: Transaction): ChainTransaction {
    const existing = this.#transactions.get(transaction.txid);
    if (existing !== undefined) return existing;
    this.checkSpend(transaction);
    const timestamp = Math.floor(this.#unixNow() / 1000);
    return this.#addToMempool({
      ...transaction,
      height: undefined,
      timestamp,
      entryHeight: this.tip.height,
    });
  }

  /** Throws the LedgerError that `broadcast` would throw. */
  checkSpend(transaction: Transaction): void {
    if (this.#transactions.has(transaction.txid)) return;
    const seen = new Set<string>();
    for (const point of transaction.inputs.map(pointText)) {
      const coin = this.#coins.get(point);
      if (coin === undefined || seen.has(point)) throw new LedgerError("missingInput", point);
      if (!this.isMature(coin)) throw new LedgerError("immatureCoinbase", point);
      seen.add(point);
    }
    if (seen.size === 0 || this.#calculateFee(transaction) < 0n) throw new LedgerError("overspent");
  }

  /**
   * Removes a transaction from the mempool so that it can be replaced. Returns false if it is
   * confirmed or has a child.
   */
  evict(txid: string): boolean {
    if (!this.#mempool.has(txid)) return false;
    const { inputs, outputs } = this.#transactions.get(txid) as ChainTransaction;
    if (outputs.some((_output, index) => this.spenderOf({ txid, index }))) return false;
    this.#mempool.delete(txid);
    this.#transactions.delete(txid);
    for (const [index, { script }] of outputs.entries()) {
      this.#coins.delete(pointText({ txid, index }));
      this.#coinsByScript.get(script)?.delete(pointText({ txid, index }));
    }
    for (const input of inputs) {
      const output = this.outputOf(input) as TxOutput;
      const height = this.#transactions.get(input.txid)?.height;
      this.#spentBy.delete(pointText(input));
      this.#coins.set(pointText(input), { ...input, ...output, height });
      this.#coinsByScript.get(output.script)?.add(pointText(input));
    }
    return true;
  }

  /**
   * Mines blocks from the mempool, paying subsidy and fees to `script`. The last block has the
   * current time, and earlier ones are `spacingSeconds` apart.
   */
  mine(count: number, script: string, spacingSeconds = 0): readonly ChainBlock[] {
    this.check(count);
    const now = Math.floor(this.#unixNow() / 1000);
    return Array.from({ length: count }, (_value, index) =>
      this.#mineOne(script, now - (count - 1 - index) * spacingSeconds),
    );
  }

  /** Throws a LedgerError if `count` blocks cannot be mined. */
  check(count: number): void {
    checkBlockCount(count);
    if (this.#blocks.length + count > maxBlocks) throw new LedgerError("chainIsFull", maxBlocks);
  }

  #mineOne(script: string, minedAt: number): ChainBlock {
    const parent = this.tip;
    const height = parent.height + 1;
    const included = this.#takeFromMempool();
    const fees = included.reduce(
      (total, transaction) => total + this.#calculateFee(transaction),
      0n,
    );
    const coinbase = buildCoinbase(height, { amount: subsidyAt(height) + fees, script }, included);
    const timestamp = Math.max(minedAt, getMedianTime(this, parent.height) + 1);
    const block = mineBlock(parent, timestamp, [coinbase, ...included]);
    this.#addBlock(block);
    return block;
  }

  /** Removes and returns the oldest transactions that fit in a block. */
  #takeFromMempool(): readonly ChainTransaction[] {
    const taken: ChainTransaction[] = [];
    let weight = 0;
    for (const transaction of this.mempool.slice(0, maxTransactionsPerBlock)) {
      weight += transaction.weight;
      if (weight > maxBlockWeight && taken.length > 0) break;
      taken.push(transaction);
    }
    for (const { txid } of taken) this.#mempool.delete(txid);
    return taken;
  }

  /** Returns the state to save. The UTXO set and the indexes are rebuilt from it. */
  stateTables(): StateTables {
    return {
      blocks: listTable(this.#blocks, (block) => {
        const { height, timestamp, transactions } = block;
        if (height === 0) return;
        for (const spender of transactions.slice(1))
          this.#accept({ ...spender, height, timestamp });
        this.#addBlock(block);
      }),
      mempool: convertedTable(this.#mempool, {
        toRow: (transaction) => transaction,
        restore: (transaction) => this.#addToMempool(transaction),
      }),
      bitcoind: this.bitcoindRecords,
    };
  }

  #addBlock(block: ChainBlock): void {
    const { height, timestamp } = block;
    this.#blocks.push(block);
    this.#byHash.set(block.hash, block);
    for (const transaction of block.transactions) this.#add({ ...transaction, height, timestamp });
  }

  #addToMempool(transaction: ChainTransaction): ChainTransaction {
    this.#mempool.set(transaction.txid, transaction);
    return this.#accept(transaction);
  }

  #accept(transaction: ChainTransaction): ChainTransaction {
    for (const input of transaction.inputs) {
      this.#spend(this.#coins.get(pointText(input)) as Coin, transaction.txid);
    }
    return this.#add(transaction);
  }

  #calculateFee({ inputs, outputs }: Transaction): bigint {
    const spent = inputs.map(
      ({ txid, index }) => this.#transactions.get(txid)?.outputs[index]?.amount ?? 0n,
    );
    return spent.reduce((total, amount) => total + amount, 0n) - sum(outputs);
  }

  /** Adds a transaction's outputs to the UTXO set, or updates their height on confirmation. */
  #add(transaction: ChainTransaction): ChainTransaction {
    const { txid, height, outputs } = transaction;
    const isNew = !this.#transactions.has(txid);
    this.#transactions.set(txid, transaction);
    for (const [index, output] of outputs.entries()) {
      const point = pointText({ txid, index });
      // Skip zero-value outputs, such as witness commitments and rewards that have halved to nothing.
      if (output.amount === 0n) continue;
      const isAlreadySpent = !isNew && !this.#coins.has(point);
      if (isAlreadySpent) continue;
      this.#coins.set(point, { ...output, txid, index, height });
      const points = this.#coinsByScript.get(output.script) ?? new Set();
      this.#coinsByScript.set(output.script, points.add(point));
      this.#addToHistory(output.script, txid);
    }
    return transaction;
  }

  #spend(coin: Coin, spenderTxid: string): void {
    const point = pointText(coin);
    this.#coins.delete(point);
    this.#coinsByScript.get(coin.script)?.delete(point);
    this.#spentBy.set(point, spenderTxid);
    this.#addToHistory(coin.script, spenderTxid);
  }

  #addToHistory(script: string, txid: string): void {
    this.#historyByScript.set(script, (this.#historyByScript.get(script) ?? new Set()).add(txid));
  }
}

function sum(coins: readonly { readonly amount: bigint }[]): bigint {
  return coins.reduce((total, { amount }) => total + amount, 0n);
}

/** Throws a LedgerError unless one call may mine `count` blocks. */
export function checkBlockCount(count: number): void {
  if (!Number.isInteger(count) || count < 1 || count > maxBlocksPerCall)
    throw new LedgerError("blockCount", count, maxBlocksPerCall);
}
