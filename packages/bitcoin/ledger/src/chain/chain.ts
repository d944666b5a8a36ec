import { type StateTable, type StateTables, stackTable, TrackedMap } from "../state/state-table.ts";
import {
  buildCoinbase,
  type ChainBlock,
  genesis,
  getMedianTime,
  getParentHash,
  mineBlock,
  subsidyAt,
} from "./block.ts";
import { LedgerError } from "./ledger-error.ts";
import { MempoolChains, sortParentsFirst } from "./mempool-chains.ts";
import { type RemovedTransaction, RemovedTransactions } from "./removed-transactions.ts";
import { findTimeLock } from "./time-locks.ts";
import { pointText, type Transaction, type TxOutput } from "./transaction.ts";
import { type ChainTransaction, type Coin, TransactionIndex } from "./transaction-index.ts";

/** Chooses the transactions of a block. By default it takes the oldest of the mempool that fit. */
export interface BlockContent {
  /**
   * The block's first transactions, in order. They need not be in the mempool, from which they evict
   * their conflicts. The caller must have checked that they are valid in this order.
   */
  readonly include?: readonly Transaction[];
  /** The IDs of the transactions that stay in the mempool, with their descendants. */
  readonly exclude?: ReadonlySet<string>;
}

/** A block that was connected or disconnected, and the transactions that this removed. */
export interface TipChange {
  readonly block: ChainBlock;
  readonly removed: readonly RemovedTransaction[];
}

/** The maximum number of blocks, including stale ones. */
export const maxBlocks = 100_000;
/** The maximum number of blocks that one call may mine. */
const maxBlocksPerCall = 1000;
const maxTransactionsPerBlock = 2000;
/** The consensus limit, less room for the header and the coinbase. */
export const maxBlockWeight = 4_000_000 - 4000;
/** The confirmations that a coinbase output needs before it can be spent. */
export const coinbaseMaturity = 100;

/** A regtest chain with its blocks, UTXO set and mempool. */
export class Chain extends TransactionIndex {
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
  readonly removed: RemovedTransactions = new RemovedTransactions();
  readonly #unixNow: () => number;
  readonly #blocks: ChainBlock[] = [genesis];
  readonly #byHash = new Map<string, ChainBlock>([[genesis.hash, genesis]]);
  readonly #staleBlocks = new TrackedMap<ChainBlock>();
  readonly #mempool = new TrackedMap<ChainTransaction>();
  readonly #faucetScripts = new Set<string>();

  /** `unixNow` returns the time in Unix milliseconds. */
  constructor(unixNow: () => number) {
    super();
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

  /** Returns a block of the best chain. */
  blockOf(hash: string): ChainBlock | undefined {
    return this.#byHash.get(hash);
  }

  /** The blocks that were disconnected from the best chain, by hash. */
  get staleBlocks(): ReadonlyMap<string, ChainBlock> {
    return this.#staleBlocks;
  }

  /** Returns a block and its ancestors, newest first, as far as they are stale. */
  listStaleBranch({ hash }: Pick<ChainBlock, "hash">): readonly ChainBlock[] {
    const branch: ChainBlock[] = [];
    let block = this.#staleBlocks.get(hash);
    for (; block !== undefined; block = this.#staleBlocks.get(getParentHash(block)))
      branch.push(block);
    return branch;
  }

  /** The unconfirmed transactions, oldest first, but each after its parents. */
  get mempool(): readonly ChainTransaction[] {
    return sortParentsFirst(this.#mempool);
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

  /** Whether a time lock or an immature reward keeps an unconfirmed transaction out of the next block. */
  isPremature(transaction: Transaction): boolean {
    const coins = transaction.inputs.flatMap((input) => this.replaceableCoinAt(input) ?? []);
    return (
      !coins.every((coin) => this.isMature(coin)) || findTimeLock(this, transaction) !== undefined
    );
  }

  /** Lets a script spend its block rewards at once, and its change without a limit. */
  exemptFaucet(script: string): void {
    this.#faucetScripts.add(script);
  }

  /**
   * Adds a transaction to the mempool. Throws a LedgerError if its inputs are missing, immature
   * or insufficient.
   */
  broadcast(transaction: Transaction): ChainTransaction {
    const existing = this.transaction(transaction.txid);
    if (existing !== undefined) return existing;
    this.checkSpend(transaction);
    return this.#addToMempool(transaction);
  }

  /**
   * Like `broadcast`, but first removes the unconfirmed transactions that spend the same coins, and
   * their descendants, whatever their fees. Returns those.
   */
  replace(transaction: Transaction): readonly RemovedTransaction[] {
    this.checkSpend(transaction, { mayReplace: true });
    return this.#admit(transaction, "replaced");
  }

  /** Throws the LedgerError that `broadcast` would throw, or with `mayReplace`, `replace`. */
  checkSpend(transaction: Transaction, { mayReplace = false } = {}): void {
    if (this.transaction(transaction.txid) !== undefined) return;
    const replaced = mayReplace ? this.relatives.listReplaced(transaction) : [];
    const seen = new Set<string>();
    for (const input of transaction.inputs) {
      const point = pointText(input);
      const coin = mayReplace ? this.replaceableCoinAt(input) : this.coinAt(input);
      if (coin === undefined || seen.has(point) || replaced.some(({ txid }) => txid === coin.txid))
        throw new LedgerError("missingInput", point);
      if (!this.isMature(coin)) throw new LedgerError("immatureCoinbase", point);
      seen.add(point);
    }
    if (seen.size === 0 || this.calculateFee(transaction) < 0n) throw new LedgerError("overspent");
  }

  /**
   * Removes a transaction from the mempool without a trace, as lnd forgets a sweep or a close that it
   * replaces. Returns false if it is confirmed or has a child.
   */
  evict(txid: string): boolean {
    const transaction = this.#mempool.get(txid);
    if (!transaction || this.relatives.listChildren(transaction).length > 0) return false;
    this.#mempool.delete(txid);
    this.unindex(transaction);
    return true;
  }

  /**
   * Mines blocks from the mempool, paying subsidy and fees to `script`. The last block has the
   * current time, and earlier ones are `spacingSeconds` apart.
   */
  mine(count: number, script: string, spacingSeconds = 0): readonly ChainBlock[] {
    this.check(count);
    return Array.from(
      { length: count },
      (_value, index) => this.mineBlock(script, {}, (count - 1 - index) * spacingSeconds).block,
    );
  }

  /** Throws a LedgerError if `count` blocks cannot be mined. */
  check(count: number): void {
    checkBlockCount(count);
    if (this.#countBlocks() + count > maxBlocks) throw new LedgerError("chainIsFull", maxBlocks);
  }

  /** Mines one block with chosen transactions. Its time is `ageSeconds` before now. */
  mineBlock(script: string, { include = [], exclude }: BlockContent, ageSeconds = 0): TipChange {
    this.check(1);
    const parent = this.tip;
    const height = parent.height + 1;
    const removed = include.flatMap((transaction) => this.#admit(transaction, "conflict"));
    const included = this.#fillBlock(include, exclude);
    const fees = included.reduce((total, member) => total + this.calculateFee(member), 0n);
    const reward = { amount: subsidyAt(height) + fees, script };
    // Without this, a block could repeat the stale one that it replaces, hash and all.
    const sequence = this.#staleBlocks.size === 0 ? undefined : this.#countBlocks();
    const coinbase = buildCoinbase(height, reward, included, sequence);
    const timestamp = Math.max(this.#now() - ageSeconds, getMedianTime(this, parent.height) + 1);
    const mined = mineBlock(parent, timestamp, [coinbase, ...included]);
    const block = sequence === undefined ? mined : { ...mined, sequence };
    this.#addBlock(block);
    return { block, removed };
  }

  /**
   * Makes the tip a stale block. Its transactions return to the mempool, except the coinbase and
   * whatever descends from that. The tip must not be the genesis block.
   */
  disconnectTip(): TipChange {
    const block = this.#blocks.pop() as ChainBlock;
    const [coinbase, ...spenders] = block.transactions as [Transaction, ...Transaction[]];
    this.#byHash.delete(block.hash);
    this.#staleBlocks.set(block.hash, block);
    // A block's transactions keep the time at which the mempool first saw them.
    for (const spender of spenders) this.#addToMempool(spender);
    const family = this.relatives.withDescendants(coinbase);
    return { block, removed: this.#remove(family, "reorg") };
  }

  /** Makes a stale block the tip again. Its parent must be the tip. */
  reconnect(block: ChainBlock): TipChange {
    const removed = block.transactions.slice(1).flatMap((tx) => this.#admit(tx, "conflict"));
    this.#staleBlocks.delete(block.hash);
    this.#addBlock(block);
    return { block, removed };
  }

  /** Returns the state to save. The UTXO set and the indexes are rebuilt from it. */
  stateTables(): StateTables {
    return {
      blocks: stackTable(this.#blocks, (block) => {
        if (block.height > 0) this.#addBlock(block);
      }),
      mempool: {
        takeChanges: () => this.#mempool.takeChanges(),
        restore: (rows) => {
          this.#mempool.restore(rows);
          for (const transaction of this.mempool) this.index(transaction);
        },
      },
      staleBlocks: this.#staleBlocks,
      removedTransactions: this.removed.stateTable(),
      bitcoind: this.bitcoindRecords,
    };
  }

  #countBlocks(): number {
    return this.#blocks.length + this.#staleBlocks.size;
  }

  #now(): number {
    return Math.floor(this.#unixNow() / 1000);
  }

  /** Returns `first`, followed by the oldest other transactions of the mempool that fit in a block. */
  #fillBlock(first: readonly Transaction[], exclude?: ReadonlySet<string>): readonly Transaction[] {
    const taken = new Map(first.map(({ txid }) => [txid, this.#mempool.get(txid) as Transaction]));
    let weight = first.reduce((total, member) => total + member.weight, 0);
    const isMissing = ({ txid }: { txid: string }) => this.#mempool.has(txid) && !taken.has(txid);
    for (const transaction of this.mempool) {
      const { txid, inputs } = transaction;
      if (taken.has(txid) || exclude?.has(txid) || inputs.some(isMissing)) continue;
      // Only a reorganization can make a transaction in the mempool premature.
      if (this.#staleBlocks.size > 0 && this.isPremature(transaction)) continue;
      weight += transaction.weight;
      if (taken.size >= maxTransactionsPerBlock || (weight > maxBlockWeight && taken.size > 0))
        break;
      taken.set(txid, transaction);
    }
    return [...taken.values()];
  }

  #addBlock(block: ChainBlock): void {
    const { height, timestamp } = block;
    this.#blocks.push(block);
    this.#byHash.set(block.hash, block);
    for (const transaction of block.transactions) {
      if (this.#mempool.has(transaction.txid)) this.#mempool.delete(transaction.txid);
      this.removed.delete(transaction.txid);
      this.index({ ...transaction, height, timestamp });
    }
  }

  /** Adds a transaction to the mempool in place of its conflicts, unless it is known. Returns those. */
  #admit(transaction: Transaction, reason: "replaced" | "conflict"): readonly RemovedTransaction[] {
    if (this.transaction(transaction.txid) !== undefined) return [];
    const replaced = this.relatives.listReplaced(transaction);
    const removed = this.#remove(replaced, reason, transaction.txid);
    this.#addToMempool(transaction);
    return removed;
  }

  #addToMempool(transaction: Transaction): ChainTransaction {
    const entry = {
      timestamp: this.#now(),
      ...transaction,
      height: undefined,
      entryHeight: this.tip.height,
    };
    this.#mempool.set(entry.txid, entry);
    this.removed.delete(entry.txid);
    this.index(entry);
    return entry;
  }

  /** Removes transactions, whose descendants must be among them. Returns them, parents first. */
  #remove(
    family: readonly Transaction[],
    reason: RemovedTransaction["reason"],
    replacedBy?: string,
  ): readonly RemovedTransaction[] {
    const members = family.map(({ txid }) => this.transaction(txid) as ChainTransaction);
    const removed = sortParentsFirst(new Map(members.map((tx) => [tx.txid, tx]))).map((tx) => {
      const spent = tx.inputs.map((input) => this.outputOf(input) as TxOutput);
      return { entryHeight: this.tip.height, ...tx, height: undefined, reason, replacedBy, spent };
    });
    for (const transaction of removed.toReversed()) {
      this.#mempool.delete(transaction.txid);
      this.unindex(transaction);
    }
    for (const transaction of removed) this.removed.add(transaction);
    return removed;
  }
}

/** Throws a LedgerError unless one call may mine `count` blocks. */
export function checkBlockCount(count: number): void {
  if (!Number.isInteger(count) || count < 1 || count > maxBlocksPerCall)
    throw new LedgerError("blockCount", count, maxBlocksPerCall);
}
