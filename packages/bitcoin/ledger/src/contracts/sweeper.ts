import type { Chain } from "../chain/chain.ts";
import type { FeeEstimator } from "../chain/fee-estimator.ts";
import { buildSigned, type SignableInput, unlockCoin } from "../chain/sign-inputs.ts";
import type { OwnCoin } from "../chain/spend.ts";
import { type Outpoint, pointText, type Transaction, type TxOutput } from "../chain/transaction.ts";
import { type StateTables, TrackedMap, type Writable } from "../state/state-table.ts";
import { isAffordable, planSweep, selectFeeCoins } from "./plan-sweep.ts";
import { isMature, maturityHeight, type PendingSweep, type SweepRequest } from "./sweep-input.ts";

/** A node's wallet, as its sweeper uses it. */
export interface SweepWallet {
  /** Returns the confirmed coins that are not leased. */
  listSpendable(): readonly OwnCoin[];
  /** Whether to select the smallest coins first for a sweep's fee, as lnd did before 0.20.8 and 0.21.7. */
  prefersSmallCoins?(): boolean;
  /** Returns one of the wallet's outputs with its keys, even if it is already spent. */
  findCoin(output: Outpoint & TxOutput): OwnCoin | undefined;
}

/** The ledger state and functions that the `Sweeper` needs. */
export interface SweeperDeps {
  readonly chain: Chain;
  /** Returns a node if it is online. Only online nodes sweep. */
  readonly getOnlineNode: (
    identity: string,
  ) => { readonly payoutScript: string; readonly wallet?: SweepWallet } | undefined;
  readonly fees: FeeEstimator;
  readonly broadcast: (transaction: Transaction) => void;
  readonly setLabel: (identity: string, txid: string, label: string) => void;
}

/** The default deadline in blocks. Mirrors: lnd sweep.DefaultDeadlineDelta. */
const defaultDeadline = 1008;
/** Mirrors: lnd sweep.DefaultMaxInputsPerTx. */
const maxInputs = 100;

/**
 * Sweeps outputs into their owners' wallets, for force closes and fee bumps. Mirrors: lnd
 * sweep.UtxoSweeper.
 */
export class Sweeper {
  readonly #deps: SweeperDeps;
  /** The pending sweeps of each node, by identity and then by outpoint. */
  readonly #pending = new TrackedMap<Map<string, PendingSweep>>();

  constructor(deps: SweeperDeps) {
    this.#deps = deps;
  }

  stateTables(): StateTables {
    return { sweeps: this.#pending };
  }

  list(owner: string): readonly PendingSweep[] {
    return [...(this.#pending.get(owner)?.values() ?? [])];
  }

  find(owner: string, outpoint: Outpoint): PendingSweep | undefined {
    return this.#pending.get(owner)?.get(pointText(outpoint));
  }

  /** Whether a transaction is the latest attempt of any node's pending sweep. */
  hasPublished(txid: string): boolean {
    return this.#pending
      .values()
      .some((sweeps) => sweeps.values().some(({ published }) => published?.txid === txid));
  }

  /** Returns the height at which a pending sweep unlocks. */
  maturityOf(sweep: PendingSweep): number {
    return maturityHeight(sweep, this.#deps.chain.tip.height);
  }

  /** Returns how often a pending sweep has been tried. */
  attemptsOf({ attempts, stalledAt }: PendingSweep): number {
    const { height } = this.#deps.chain.tip;
    return attempts + Math.max(0, height - (stalledAt ?? height));
  }

  /**
   * Adds an output to sweep, or changes the parameters of a pending one. The default deadline
   * counts from `height`.
   */
  offer(owner: string, request: SweepRequest, height: number = this.#deps.chain.tip.height): void {
    const existing = this.find(owner, request);
    const from = isMature(request, height) ? height : maturityHeight(request, height);
    const sweep = {
      ...request,
      deadline: request.deadline ?? existing?.deadline ?? from + defaultDeadline,
      attempts: (existing?.attempts ?? 0) + Math.max(0, height - (existing?.stalledAt ?? height)),
      stalledAt: undefined,
      published: existing?.published,
      isBumped: existing !== undefined,
    };
    const sweeps = this.#pending.get(owner) ?? new Map<string, PendingSweep>();
    this.#pending.set(owner, sweeps.set(pointText(request), sweep));
    if (request.isImmediate) this.#sweep(owner);
  }

  /** Stops sweeping the outputs that match. */
  drop(owner: string, matches: (sweep: PendingSweep) => boolean): void {
    for (const sweep of this.list(owner)) {
      if (matches(sweep)) this.#remove(owner, sweep);
    }
  }

  /** Forgets the sweeps that a new block has confirmed, and publishes those that are due. */
  onBlock(): void {
    for (const owner of this.#pending.keys()) {
      this.drop(owner, (sweep) => this.#deps.chain.spenderOf(sweep)?.height !== undefined);
      this.#sweep(owner);
    }
  }

  /** Marks a node's sweeps as unsaved, and returns one of them for writing. */
  #edit(owner: string, sweep: PendingSweep): Writable<PendingSweep> {
    this.#pending.touch(owner);
    return sweep;
  }

  #remove(owner: string, sweep: PendingSweep): void {
    this.#pending.get(owner)?.delete(pointText(sweep));
    this.#pending.touch(owner);
  }

  /** Publishes one transaction for each batch of outputs that share a deadline and a locktime. */
  #sweep(owner: string): void {
    const { chain, getOnlineNode } = this.#deps;
    if (getOnlineNode(owner) === undefined) return;
    const batches = new Map<string, PendingSweep[]>();
    for (const sweep of this.list(owner)) {
      const isInMempool = chain.transaction(sweep.published?.txid ?? "") !== undefined;
      if (!isInMempool && sweep.published) this.#edit(owner, sweep).published = undefined;
      if ((isInMempool && !sweep.isBumped) || sweep.stalledAt !== undefined) continue;
      if (!isMature(sweep, chain.tip.height) || !isAffordable(sweep)) continue;
      // The anchor of a commitment that was never broadcast is kept until it has a budget to use.
      if (chain.outputOf(sweep) === undefined && !isUneconomicAnchor(sweep)) {
        this.#remove(owner, sweep);
        continue;
      }
      const key = sweep.anchorOf ? pointText(sweep) : `${sweep.deadline} ${sweep.lockTime}`;
      if (!batches.has(key)) batches.set(key, []);
      batches.get(key)?.push(sweep);
    }
    for (const batch of batches.values()) {
      // A presigned input must have the same index as its output.
      batch.sort((a, b) => Number(!a.requiredOutput) - Number(!b.requiredOutput));
      while (batch.length > 0) this.#publish(owner, batch.splice(0, maxInputs));
    }
  }

  #publish(owner: string, sweeps: readonly PendingSweep[]): void {
    const { chain, getOnlineNode, fees } = this.#deps;
    const node = getOnlineNode(owner);
    const [first] = sweeps;
    if (node === undefined || first === undefined) return;
    const listCoins = () => node.wallet?.listSpendable() ?? [];
    const coins = selectFeeCoins(sweeps, listCoins, node.wallet?.prefersSmallCoins?.());
    if (coins.length === 0 && sweeps.every(({ requiredOutput }) => requiredOutput)) return;
    for (const sweep of sweeps) this.#edit(owner, sweep).attempts += 1;
    const target = first.deadline - chain.tip.height;
    const plan = planSweep({ sweeps, coins, script: node.payoutScript, target }, fees);
    if (plan === undefined) {
      if (isUneconomicAnchor(first)) this.#edit(owner, first).stalledAt = chain.tip.height;
      return;
    }
    const inputs = sweeps.flatMap((sweep): SignableInput | readonly [] => {
      const coin = sweep.unlock ? undefined : node.wallet?.findCoin(sweep);
      const unlock = coin ? unlockCoin(coin) : sweep.unlock;
      return unlock ? { ...sweep, unlock, sequence: sweep.delay ?? 0 } : [];
    });
    if (inputs.length < sweeps.length || !this.#evictReplaced(sweeps)) return;
    const feeInputs = coins.map((coin) => ({ ...coin, unlock: unlockCoin(coin), sequence: 0 }));
    const lockTime = first.lockTime ?? chain.tip.height;
    const transaction = buildSigned([...inputs, ...feeInputs], plan.outputs, lockTime);
    if (chain.limits.findExceededLimit(transaction) !== undefined) return;
    for (const sweep of sweeps) {
      this.#edit(owner, sweep).published = {
        txid: transaction.txid,
        fee: plan.fee,
        rate: plan.rate,
      };
      this.#edit(owner, sweep).isBumped = false;
    }
    this.#deps.setLabel(owner, transaction.txid, "0:sweep");
    this.#deps.broadcast(transaction);
  }

  /** Evicts the batch's earlier transactions. Returns false if an input cannot be freed. */
  #evictReplaced(sweeps: readonly PendingSweep[]): boolean {
    const { chain } = this.#deps;
    const isFree = (sweep: PendingSweep) => chain.spenderOf(sweep) === undefined;
    const isOwn = (sweep: PendingSweep) => chain.spenderOf(sweep)?.txid === sweep.published?.txid;
    if (!sweeps.every((sweep) => isFree(sweep) || isOwn(sweep))) return false;
    for (const { published } of sweeps) if (published) chain.evict(published.txid);
    return sweeps.every(isFree);
  }
}

/** Whether an output is an anchor that may not use wallet coins, and so can never pay its fee. */
function isUneconomicAnchor({ anchorOf, budget, amount }: PendingSweep): boolean {
  return anchorOf !== undefined && budget <= amount;
}
