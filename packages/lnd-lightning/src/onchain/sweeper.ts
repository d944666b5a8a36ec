import type { Ledger, Outpoint, OwnCoin } from "@leaderlab/ledger";
import { outpointText } from "./coins.ts";

/** The label of a transaction that sweeps an output into the wallet. */
export const sweepLabel = "0:sweep";
/** Less is not worth an output. */
const leastOutput = 355n;
/** Rounded up, for a transaction with one input and a taproot output. */
const vbytes = { witness: 122n, nested: 145n, taproot: 111n } as const;

/** What a user asks of a sweep. */
export interface SweepOrder {
  readonly coin: OwnCoin;
  /** The wallet's script that gets the coin. */
  readonly script: string;
  /** Satoshis per vbyte; 0: the least. */
  readonly requestedRate: bigint;
  /** The highest fee, in satoshis. */
  readonly budget: bigint;
  readonly deadline: number;
  /** Publishes now, not at the next block. */
  readonly isImmediate: boolean;
}

/** A sweep that is not confirmed yet. */
export interface Sweep extends SweepOrder {
  attempts: number;
  /** The last published transaction, and its satoshis per vbyte. */
  published?: { readonly txid: string; readonly rate: bigint };
}

/** Spends unconfirmed coins back to the wallet, so that the child pays for its parent. Mirrors: lnd sweep.UtxoSweeper. */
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

  of(outpoint: Outpoint): Sweep | undefined {
    return this.#sweeps.get(outpointText(outpoint));
  }

  /** Adds a sweep, or changes the one of the same coin. */
  offer(order: SweepOrder): void {
    const sweep = { attempts: 0, ...this.of(order.coin), ...order };
    this.#sweeps.set(outpointText(order.coin), sweep);
    if (order.isImmediate) this.#publish(sweep);
  }

  onBlock(): void {
    for (const [point, sweep] of this.#sweeps) {
      if (this.#ledger.chain.spenderOf(sweep.coin)?.height === undefined) this.#publish(sweep);
      else this.#sweeps.delete(point);
    }
  }

  /** Publishes a sweep, or replaces it if the fee is higher. One that cannot pay its fee keeps waiting. */
  #publish(sweep: Sweep): void {
    const { coin, script, budget, published } = sweep;
    const { chain } = this.#ledger;
    const spare = coin.amount - leastOutput;
    const affordable = (budget < spare ? budget : spare) / vbytes[coin.lock];
    const wanted = sweep.requestedRate || 1n;
    const rate = wanted < affordable ? wanted : affordable;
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
