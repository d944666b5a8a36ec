import type { ChainBlock } from "../chain/block.ts";
import { type BlockContent, coinbaseMaturity, type TipChange } from "../chain/chain.ts";
import { DoubleSpender } from "../chain/double-spend.ts";
import { LedgerError } from "../chain/ledger-error.ts";
import type { Transaction } from "../chain/transaction.ts";
import type { ChainTransaction } from "../chain/transaction-index.ts";
import { findChannelRole } from "../contracts/channel-role.ts";
import type { Sweeper } from "../contracts/sweeper.ts";
import {
  checkUnlinked,
  type Replacements,
  type ReplacementsDeps,
  requireUnconfirmed,
} from "./replacements.ts";

/**
 * What becomes of the transactions of the blocks that a reorg replaces. They confirm again at once
 * (`reconfirm`), return to the mempool (`unconfirm`), or are double-spent by their senders (`drop`).
 */
export type ReorgOutcome = "reconfirm" | "unconfirm" | "drop";

/** The ledger state and functions that the `Miner` needs. */
export interface MinerDeps extends ReplacementsDeps {
  readonly sweeper: Sweeper;
  readonly replacements: Replacements;
  /** Applies a new block to the channels, after its events. */
  readonly onBlock: (block: ChainBlock) => void;
}

/** A deeper reorg could undo a reward that has been spent. */
const maxReorgDepth = coinbaseMaturity - 1;

/**
 * Connects and disconnects blocks, and notifies the nodes. A method that throws a LedgerError has
 * changed nothing.
 */
export class Miner {
  readonly #deps: MinerDeps;

  constructor(deps: MinerDeps) {
    this.#deps = deps;
  }

  /**
   * Mines blocks, and yields after each. The rewards go to `script`, or by default to the faucet.
   * The transactions in `exclude` stay in the mempool, with their descendants.
   */
  *mineInSteps(
    count: number,
    script?: string,
    exclude: readonly string[] = [],
  ): Generator<ChainBlock, void> {
    const { chain } = this.#deps;
    chain.check(count);
    const excluded = exclude.map((txid) => requireUnconfirmed(chain, txid));
    checkUnlinked(chain, excluded);
    this.#checkLeftOut(excluded.flatMap((tx) => chain.relatives.withDescendants(tx)));
    const content = { exclude: new Set(exclude) };
    for (let mined = 0; mined < count; mined += 1) yield this.#mine(content, script);
  }

  /** Mines a block with exactly these transactions, which must be valid in this order. */
  mineOnly(include: readonly Transaction[], script?: string): ChainBlock {
    const { chain, replacements } = this.#deps;
    const included = new Set(include.map(({ txid }) => txid));
    const others = chain.mempool.filter(({ txid }) => !included.has(txid));
    replacements.checkRemovable(include.flatMap((tx) => chain.relatives.listReplaced(tx)));
    this.#checkLeftOut(others);
    return this.#mine({ include, exclude: new Set(others.map(({ txid }) => txid)) }, script);
  }

  /**
   * Makes a known block the tip, which may be a stale one. The transactions of the blocks that are
   * disconnected return to the mempool.
   */
  setTip(block: ChainBlock): void {
    const { chain, replacements } = this.#deps;
    const branch = chain.listStaleBranch(block);
    const forkHeight = block.height - branch.length;
    this.#checkDisconnect(forkHeight);
    const returning = branch.flatMap(({ transactions }) => transactions);
    replacements.checkRemovable(returning.flatMap((tx) => chain.relatives.listReplaced(tx)));
    this.#disconnectTo(forkHeight);
    for (const stale of branch.toReversed()) this.#announce(chain.reconnect(stale));
  }

  /**
   * Replaces the last `depth` blocks by `depth + 1` others, and returns the new tip. What was in the
   * mempool stays there. So does, with `drop`, a transaction that the lab cannot double-spend.
   */
  reorg(depth: number, outcome: ReorgOutcome): ChainBlock {
    const { chain, faucet, replacements } = this.#deps;
    checkReorgDepth(depth, chain.tip.height);
    chain.check(depth + 1);
    const forkHeight = chain.tip.height - depth;
    this.#checkDisconnect(forkHeight);
    const waiting = chain.mempool;
    this.#checkLeftOut(waiting);
    const spender = new DoubleSpender(chain, faucet);
    const undone = chain.blocksAfter(forkHeight).flatMap((block) => block.transactions.slice(1));
    const dropped = outcome === "drop" ? undone.filter((tx) => spender.canSign(tx)) : [];
    replacements.checkRemovable(dropped.flatMap((tx) => chain.relatives.withDescendants(tx)));
    checkUnlinked(chain, dropped);
    this.#disconnectTo(forkHeight);
    const left = outcome === "reconfirm" ? waiting : [...waiting, ...undone];
    const exclude = new Set(left.map(({ txid }) => txid));
    const isRoot = (tx: Transaction) =>
      chain.transaction(tx.txid) !== undefined && chain.relatives.listParents(tx).length === 0;
    for (let mined = 0; mined <= depth; mined += 1) {
      const due = dropped.filter((tx) => isRoot(tx) && !chain.isPremature(tx));
      this.#mine({ include: due.map((tx) => spender.cancel(tx)), exclude });
    }
    return chain.tip;
  }

  #mine(content: BlockContent, script = this.#deps.faucet.script): ChainBlock {
    return this.#announce(this.#deps.chain.mineBlock(script, content));
  }

  #announce({ block, removed }: TipChange): ChainBlock {
    const { chain, emitAll, onBlock } = this.#deps;
    for (const transaction of removed) emitAll({ kind: "transactionRemoved", transaction });
    emitAll({ kind: "block", block });
    for (const { txid } of block.transactions)
      emitAll({ kind: "transaction", transaction: chain.transaction(txid) as ChainTransaction });
    onBlock(block);
    return block;
  }

  #disconnectTo(height: number): void {
    const { chain, emitAll } = this.#deps;
    while (chain.tip.height > height) {
      const { block, removed } = chain.disconnectTip();
      emitAll({ kind: "blockDisconnected", block });
      for (const transaction of removed) emitAll({ kind: "transactionRemoved", transaction });
    }
  }

  /** Throws a LedgerError unless the blocks above a height may be disconnected. */
  #checkDisconnect(height: number): void {
    const { chain, replacements } = this.#deps;
    for (const block of chain.blocksAfter(height).toReversed()) {
      for (const transaction of block.transactions) {
        const role = findChannelRole(this.#deps, transaction);
        if (role === undefined) continue;
        const maxDepth = chain.tip.height - block.height;
        throw new LedgerError("channelReorg", transaction.txid, role, maxDepth);
      }
      const coinbase = block.transactions[0] as Transaction;
      replacements.checkRemovable(chain.relatives.withDescendants(coinbase));
    }
  }

  #checkLeftOut(transactions: readonly Transaction[]): void {
    const sweep = transactions.find(({ txid }) => this.#deps.sweeper.hasPublished(txid));
    if (sweep !== undefined) throw new LedgerError("sweepLeftOut", sweep.txid);
  }
}

/** Throws a LedgerError unless a reorg may replace `depth` blocks of a chain with this height. */
export function checkReorgDepth(depth: number, height: number): void {
  const max = Math.min(maxReorgDepth, height);
  if (!Number.isInteger(depth) || depth < 1 || depth > max)
    throw new LedgerError("reorgDepth", depth, max);
}
