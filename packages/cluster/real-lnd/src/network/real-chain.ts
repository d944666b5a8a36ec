import type { Clock } from "@leaderlab/clock";
import {
  buildCoinbase,
  bytesToHex,
  type Channel,
  type ChannelRole,
  checkReorgDepth,
  coinbaseMaturity,
  decodeDetails,
  encodeBlock,
  getMedianTime,
  getVsize,
  LedgerError,
  lockTimeThreshold,
  mineBlock,
  pointText,
  type ReorgOutcome,
  type ReplacementKind,
  subsidyAt,
  type Transaction,
} from "@leaderlab/ledger";
import { type Btcd, ignoreRefusal, type Tip } from "../programs/btcd.ts";
import { type FaucetPayment, miningScript } from "../programs/btcd-faucet.ts";

/** What a replacement adds to the fee rate, in sat/vbyte. */
const feeIncrement = 5n;
/** The number of blocks whose median time a new block must exceed. */
const medianTimeSpan = 11;
/** The weight that btcd fills a block to. */
const maxBlockWeight = 3_000_000;

export interface RealChainDeps {
  readonly btcd: Btcd;
  readonly graph: { readonly channels: readonly Channel[] };
  readonly clock: Clock;
}

/**
 * Replaces transactions and blocks on a real btcd, which cannot choose what it mines. So the lab
 * builds those blocks itself. A method that rejects with a LedgerError has changed nothing.
 */
export class RealChain {
  readonly #deps: RealChainDeps;
  /** Makes each coinbase, and so each block, unique. */
  #extraNonce = 0;

  constructor(deps: RealChainDeps) {
    this.#deps = deps;
  }

  /** Mines blocks without some transactions and their descendants. Resolves with the number of those that it included. */
  async mineWithout(blocks: number, exclude: readonly string[]): Promise<number> {
    const { btcd } = this.#deps;
    const mempool = await btcd.listMempool();
    for (const txid of exclude) await this.#requireUnconfirmed(txid, mempool);
    const left = this.#listFamily(exclude, mempool);
    const included = mempool.filter((entry) => !left.includes(entry));
    const waiting = await this.#extend((await btcd.getTip()).height, blocks, included);
    return included.length - waiting.length;
  }

  /** Replaces a payment of the faucet, and resolves with the new txid. */
  async replace(txid: string, kind: ReplacementKind): Promise<string> {
    const { btcd } = this.#deps;
    const mempool = await btcd.listMempool();
    await this.#requireUnconfirmed(txid, mempool);
    const original = btcd.faucet.find(txid);
    if (original === undefined) throw new LedgerError("foreignTransaction", txid);
    const family = this.#listFamily([txid], mempool);
    await this.#checkRemovable(family);
    // btcd wants more than the total fee of the descendants, and more than the rate of each.
    const vsize = BigInt(getVsize(original));
    const extraFee = family
      .slice(1)
      .reduce((sum, child) => sum + child.fee * (vsize / BigInt(getVsize(child)) + 1n), 0n);
    const replacement = btcd.faucet.buildReplacement(
      original,
      kind,
      extraFee + feeIncrement * vsize,
    );
    await btcd.faucet.send(replacement);
    btcd.faucet.forget(txid);
    return replacement.txid;
  }

  /** Replaces the last `depth` blocks by a longer branch. Resolves with the number of its transactions. */
  async reorg(depth: number, outcome: ReorgOutcome): Promise<number> {
    const { btcd } = this.#deps;
    const { height } = await btcd.getTip();
    checkReorgDepth(depth, height);
    const undone = await this.#listUndone(height, depth);
    const mempool = await btcd.listMempool();
    const dropped =
      outcome === "drop" ? undone.flatMap(({ txid }) => btcd.faucet.find(txid) ?? []) : [];
    const lost = this.#listFamily(
      dropped.map(({ txid }) => txid),
      [...undone, ...mempool],
    );
    await this.#checkRemovable(lost);
    const isRoot = ({ inputs }: FaucetPayment) =>
      !inputs.some((input) => dropped.some(({ txid }) => txid === input.txid));
    const conflicts = dropped
      .filter(isRoot)
      .map((root) => btcd.faucet.buildReplacement(root, "redirect", 1n));
    const included = outcome === "reconfirm" ? undone : conflicts;
    const waiting = await this.#extend(height - depth, depth + 1, included);
    for (const { txid } of dropped) btcd.faucet.forget(txid);
    for (const conflict of conflicts) btcd.faucet.record(conflict);
    // btcd discards what is premature at the fork, such as a transaction with a recent locktime.
    const unconfirmed = outcome === "reconfirm" ? waiting : [...waiting, ...undone];
    for (const transaction of [...unconfirmed, ...mempool]) {
      if (lost.includes(transaction)) continue;
      await btcd.call("sendrawtransaction", bytesToHex(transaction.raw)).catch(ignoreRefusal);
    }
    return included.length - waiting.length;
  }

  /** Returns the transactions of the last blocks, without the coinbases. Rejects if one is a channel's. */
  async #listUndone(height: number, depth: number): Promise<readonly Transaction[]> {
    const undone: Transaction[] = [];
    for (let above = 0; above < depth; above += 1) {
      const transactions = (await this.#deps.btcd.listTransactions(height - above)).slice(1);
      for (const transaction of transactions) {
        const role = await this.#findChannelRole(transaction);
        if (role !== undefined)
          throw new LedgerError("channelReorg", transaction.txid, role, above);
      }
      undone.unshift(...transactions);
    }
    return undone;
  }

  /**
   * Submits `count` blocks on top of the one at `forkHeight`. Each transaction goes into the first
   * that may have it. Resolves with those that found no place.
   */
  async #extend(forkHeight: number, count: number, transactions: readonly Transaction[]) {
    const { btcd, clock } = this.#deps;
    const firstHeights = new Map<Transaction, number>();
    for (const tx of transactions) firstHeights.set(tx, await this.#findFirstHeight(tx));
    const times = new Map<number, { readonly timestamp: number }>();
    for (let height = Math.max(0, forkHeight - medianTimeSpan + 1); height <= forkHeight; height++)
      times.set(height, { timestamp: (await btcd.getHeader(height)).time });
    let parent: Tip = await btcd.getHeader(forkHeight);
    const waiting = new Map(transactions.map((tx) => [tx.txid, tx]));
    for (let height = forkHeight + 1; height <= forkHeight + count; height += 1) {
      const included = takeBlock(waiting, (tx) => (firstHeights.get(tx) ?? 0) <= height);
      const reward = { amount: subsidyAt(height), script: miningScript };
      const coinbase = buildCoinbase(height, reward, included, ++this.#extraNonce);
      const medianTime = getMedianTime({ blockAt: (at) => times.get(at) }, height - 1);
      const timestamp = Math.max(Math.floor(clock.unixNow() / 1000), medianTime + 1);
      const block = mineBlock(parent, timestamp, [coinbase, ...included]);
      const refusal = await btcd.call("submitblock", bytesToHex(encodeBlock(block)));
      if (refusal) throw new TypeError(`btcd refused block ${height}: ${refusal}`);
      times.set(height, { timestamp });
      parent = block;
    }
    return [...waiting.values()];
  }

  /** Returns the first height at which a transaction's locktime has passed, and its rewards are mature. */
  async #findFirstHeight(transaction: Transaction): Promise<number> {
    const { btcd } = this.#deps;
    const { lockTime } = decodeDetails(transaction);
    let first = lockTime < lockTimeThreshold ? lockTime + 1 : 0;
    for (const { txid } of transaction.inputs) {
      if ((await btcd.getTransaction(txid)).inputs.length > 0) continue;
      first = Math.max(first, ((await btcd.getHeight(txid)) ?? 0) + coinbaseMaturity);
    }
    return first;
  }

  async #requireUnconfirmed(txid: string, mempool: readonly Transaction[]): Promise<void> {
    if (mempool.some((entry) => entry.txid === txid)) return;
    const { btcd } = this.#deps;
    const height = await btcd.getHeight(txid).catch(ignoreRefusal);
    if (height === undefined) throw new LedgerError("notInMempool", txid);
    throw new LedgerError("alreadyConfirmed", txid, (await btcd.getTip()).height - height + 1);
  }

  /**
   * Returns the transactions with these IDs and their descendants, from a list that has parents
   * first. Throws a LedgerError if another payment of the faucet is among the descendants.
   */
  #listFamily<T extends Transaction>(txids: readonly string[], sorted: readonly T[]): readonly T[] {
    const family = new Set(txids);
    for (const { txid, inputs } of sorted) {
      if (family.has(txid) || !inputs.some((input) => family.has(input.txid))) continue;
      if (this.#deps.btcd.faucet.find(txid)) throw new LedgerError("linkedDeposit", txid);
      family.add(txid);
    }
    return sorted.filter(({ txid }) => family.has(txid));
  }

  async #checkRemovable(transactions: readonly Transaction[]): Promise<void> {
    for (const transaction of transactions) {
      const role = await this.#findChannelRole(transaction);
      if (role !== undefined) throw new LedgerError("channelReplaced", transaction.txid, role);
    }
  }

  async #findChannelRole(transaction: Transaction): Promise<ChannelRole | undefined> {
    const { btcd, graph } = this.#deps;
    const points = graph.channels.map(({ terms }) => terms.point);
    if (points.some(({ txid }) => txid === transaction.txid)) return "funding transaction";
    const funded = new Set(points.map(pointText));
    const isClose = ({ inputs }: Transaction) =>
      inputs.some((input) => funded.has(pointText(input)));
    if (isClose(transaction)) return "closing transaction";
    // Unlike a wallet's coins, the outputs of commitments and second-level transactions have scripts.
    const listContractParents = (spender: Transaction) =>
      Array.fromAsync(decodeDetails(spender).inputs.filter(hasScriptWitness), ({ txid }) =>
        btcd.getTransaction(txid),
      );
    for (const parent of await listContractParents(transaction)) {
      if (isClose(parent) || (await listContractParents(parent)).some(isClose)) return "sweep";
    }
    return undefined;
  }
}

/** Whether an input is unlocked by a script, and not by a signature alone or with a public key. */
function hasScriptWitness({ witness }: { readonly witness: readonly string[] }): boolean {
  return witness.length > 1 && !/^0[23][\da-f]{64}$/.test(witness.at(-1) ?? "");
}

/** Removes and returns the waiting transactions that are due, have their parents, and fit in a block. */
function takeBlock(
  waiting: Map<string, Transaction>,
  isDue: (transaction: Transaction) => boolean,
): readonly Transaction[] {
  const taken: Transaction[] = [];
  let weight = 0;
  for (const transaction of waiting.values()) {
    if (!isDue(transaction) || transaction.inputs.some(({ txid }) => waiting.has(txid))) continue;
    weight += transaction.weight;
    if (weight > maxBlockWeight) break;
    taken.push(transaction);
    waiting.delete(transaction.txid);
  }
  return taken;
}
