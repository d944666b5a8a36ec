import type { ChainTransaction, Channel, Ledger } from "@leaderlab/ledger";

/**
 * The transactions that a node has published. lnd publishes through its wallet, which lists and
 * announces them even if they touch none of its coins.
 */
export class PublishedTransactions {
  readonly #ledger: Ledger | undefined;
  readonly #identity: string;
  readonly #txids = new Set<string>();

  constructor(ledger: Ledger | undefined, identity: string) {
    this.#ledger = ledger;
    this.#identity = identity;
  }

  /** Call this before the broadcast. Closing transactions count without it. */
  add(txid: string): void {
    this.#txids.add(txid);
  }

  has(txid: string): boolean {
    const channels = this.#ledger?.channelsIn(txid) ?? [];
    return this.#txids.has(txid) || this.#listCloses(channels).includes(txid);
  }

  list(): readonly ChainTransaction[] {
    const closes = this.#listCloses(this.#ledger?.channelsOf(this.#identity) ?? []);
    return [...closes, ...this.#txids].flatMap(
      (txid) => this.#ledger?.chain.transaction(txid) ?? [],
    );
  }

  /** Both sides publish a cooperative close. */
  #listCloses(channels: readonly Channel[]): readonly string[] {
    return channels
      .filter((channel) => channel.has(this.#identity))
      .flatMap(({ closing }) =>
        closing && (!closing.isForced || closing.by === this.#identity) ? [closing.txid] : [],
      );
  }
}
