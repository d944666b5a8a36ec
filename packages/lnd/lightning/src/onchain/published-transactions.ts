import type { ChainTransaction, Channel, Ledger } from "@leaderlab/ledger";
import { hasChange, type LndRelease } from "@leaderlab/lnd-node";

/**
 * The transactions that a node has published. Before 0.22, lnd's wallet lists and announces them
 * even if they touch none of its coins. For later releases, there are none.
 */
export class PublishedTransactions {
  readonly #ledger: Ledger | undefined;
  readonly #identity: string;
  readonly #txids = new Set<string>();

  constructor(ledger: Ledger | undefined, identity: string, release: LndRelease) {
    this.#ledger = hasChange(release, "walletTransactions") ? undefined : ledger;
    this.#identity = identity;
  }

  /** Call this before the broadcast. Closing transactions count without it. */
  add(txid: string): void {
    if (this.#ledger !== undefined) this.#txids.add(txid);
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
