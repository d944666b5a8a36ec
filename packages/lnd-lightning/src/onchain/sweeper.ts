import type { Ledger, Outpoint, OwnCoin } from "@leaderlab/ledger";
import { formatOutpoint } from "./coins.ts";

/** The label of a transaction that sweeps an output into the wallet. */
export const sweepLabel = "0:sweep";
/** The smallest output that a sweep creates, in satoshis. */
const minOutput = 355n;
/** The size of a transaction with one input of each type and a taproot output, rounded up. */
const vbytes = { witness: 122n, nested: 145n, taproot: 111n } as const;

/** The parameters of a sweep, from BumpFee. */
export interface SweepParams {
  readonly coin: OwnCoin;
  /** The wallet script that receives the funds. */
  readonly script: string;
  /** The fee rate in sat/vbyte, or 0 for the minimum. */
  readonly requestedRate: bigint;
  /** The maximum fee, in satoshis. */
  readonly budget: bigint;
  readonly deadline: number;
  /** Whether to publish now instead of at the next block. */
  readonly isImmediate: boolean;
}

/** A sweep that has not confirmed yet. */
export interface Sweep extends SweepParams {
  attempts: number;
  /** The last published transaction, and its fee rate in sat/vbyte. */
  published?: { readonly txid: string; readonly rate: bigint };
}

/**
 * Bumps fees with CPFP, by spending unconfirmed coins back to the wallet. Mirrors: lnd
 * sweep.UtxoSweeper.
 */
export class Sweeper {
  readonly #ledger: Ledger;
  readonly #identity: string;
  readonly #sweeps = new Map<string, Sweep>();

  constructor(ledger: Ledger, identity: string) {
    this.#ledger = ledger;
    this.#identity = identity;
  }

  get pending(): readonly Sweep[] {
    return [...this.#sweeps.values()];
  }

  find(outpoint: Outpoint): Sweep | undefined {
    return this.#sweeps.get(formatOutpoint(outpoint));
  }

  /** Adds a sweep, or updates the existing one for the same coin. */
  register(params: SweepParams): void {
    const sweep = { attempts: 0, ...this.find(params.coin), ...params };
    this.#sweeps.set(formatOutpoint(params.coin), sweep);
    if (params.isImmediate) this.#publish(sweep);
  }

  onBlock(): void {
    for (const [point, sweep] of this.#sweeps) {
      if (this.#ledger.chain.spenderOf(sweep.coin)?.height === undefined) this.#publish(sweep);
      else this.#sweeps.delete(point);
    }
  }

  /**
   * Publishes a sweep, or replaces its transaction if the fee rate has increased. A sweep that
   * cannot pay its fee stays pending.
   */
  #publish(sweep: Sweep): void {
    const { coin, script, budget, published } = sweep;
    const { chain } = this.#ledger;
    const spendableSat = coin.amount - minOutput;
    const maxRate = (budget < spendableSat ? budget : spendableSat) / vbytes[coin.lock];
    const targetRate = sweep.requestedRate || 1n;
    const rate = targetRate < maxRate ? targetRate : maxRate;
    if (rate <= (published?.rate ?? 0n) || chain.outputOf(coin) === undefined) return;
    if (published !== undefined) chain.evict(published.txid);
    if (chain.spenderOf(coin) !== undefined) return;
    const transaction = this.#ledger.spend({
      coins: [coin],
      outputs: [],
      satPerVbyte: rate,
      change: script,
      isAll: true,
    });
    sweep.attempts += 1;
    sweep.published = { txid: transaction.txid, rate };
    this.#ledger.setLabel(this.#identity, transaction.txid, sweepLabel);
    this.#ledger.broadcast(transaction);
  }
}
