import { AsyncQueue } from "@leaderlab/clock";
import type { ChainBlock, Ledger } from "@leaderlab/ledger";
import { hasChange, type LndRelease } from "@leaderlab/lnd-node";
import { RpcError } from "@leaderlab/rpc";
import { listSatisfied, type Match, type WatchRequest } from "./watch-request.ts";

/** lnd forgets a match, and ends its streams, this many blocks later. */
export const reorgSafetyLimit = 144;
/** How many different requests a process remembers. lnd keeps one even after its client has left. */
const maxWatches = 100_000;
/** How many events a client may leave unread. */
const maxUnread = 1000;

/** A match, and the block that contains it. */
export interface MinedMatch extends Match {
  readonly block: ChainBlock;
}

/** A match that has its confirmations, or `reorg` if its block has been disconnected. */
export type WatchEvent = MinedMatch | "reorg";

interface Subscriber {
  readonly confirmations: number;
  readonly events: AsyncQueue<WatchEvent>;
  isNotified: boolean;
}

/** The state that all registrations of one request share. */
interface Watch {
  readonly key: string;
  readonly subscribers: Set<Subscriber>;
  /** The lowest height that has been scanned. */
  origin: number;
  match: MinedMatch | undefined;
}

/** Says that a request has no match from `origin` to just below `height`. It survives a restart. */
interface HeightHint {
  readonly origin: number;
  readonly height: number;
}

/**
 * Reports confirmations and spends. It keeps the first match of each request, and gives it to every
 * later registration, so a second payment to a script goes unnoticed. Mirrors: lnd chainntnfs
 * TxNotifier, on a backend with a transaction index.
 */
export class TxNotifier {
  readonly #ledger: Ledger;
  readonly #hintPrefix: string;
  readonly #tracksCoverage: boolean;
  readonly #watches = new Map<string, Watch>();
  /** The height that the node has processed, which trails the chain while it lags or is paused. */
  #height: number;

  constructor(ledger: Ledger, identity: string, release: LndRelease) {
    this.#ledger = ledger;
    this.#hintPrefix = `${identity} hint `;
    this.#tracksCoverage = hasChange(release, "heightHintCoverage");
    this.#height = ledger.chain.tip.height;
  }

  /** Streams the events of a request until the signal aborts, or its match is safe from a reorg. */
  async *subscribe(
    request: WatchRequest,
    { heightHint, confirmations = 1 }: { heightHint: number; confirmations?: number },
    signal: AbortSignal,
  ): AsyncGenerator<WatchEvent> {
    if (signal.aborted) return;
    const watch = this.#register(request, heightHint);
    const events = new AsyncQueue<WatchEvent>({ capacity: maxUnread });
    const subscriber = { confirmations, events, isNotified: false };
    const stop = () => events.close();
    signal.addEventListener("abort", stop);
    watch.subscribers.add(subscriber);
    this.#notify(watch);
    try {
      yield* events;
    } finally {
      watch.subscribers.delete(subscriber);
      signal.removeEventListener("abort", stop);
    }
  }

  /** Processes a new block, after any that the node has missed while it started. */
  connect(block: ChainBlock): void {
    const { chain } = this.#ledger;
    this.rewind(block.height - 1);
    for (let height = this.#height + 1; height < block.height; height++) {
      const missed = chain.blockAt(height);
      if (missed) this.connect(missed);
    }
    this.#height = block.height;
    if (this.#watches.size === 0) return;
    for (const transaction of block.transactions) {
      for (const [key, match] of listSatisfied(transaction, chain)) {
        const watch = this.#watches.get(key);
        if (watch) watch.match ??= { ...match, block };
      }
    }
    for (const watch of this.#watches.values()) {
      const depth = block.height - (watch.match?.block.height ?? block.height);
      if (depth === 0) this.#saveHint(watch);
      this.#notify(watch);
      if (depth !== reorgSafetyLimit) continue;
      for (const { events } of watch.subscribers) events.close();
      this.#watches.delete(watch.key);
    }
  }

  /** Disconnects the blocks above a height. */
  rewind(height: number): void {
    if (height >= this.#height) return;
    this.#height = height;
    for (const watch of this.#watches.values()) {
      if (watch.match && watch.match.block.height > height) {
        watch.match = undefined;
        for (const subscriber of watch.subscribers) send(subscriber, "reorg");
      }
      if (watch.match === undefined) this.#saveHint(watch);
    }
  }

  /** Returns the watch for a request, after a scan of the past blocks that lnd would scan. */
  #register(request: WatchRequest, heightHint: number): Watch {
    const { key } = request;
    const known = this.#watches.get(key);
    if (known) {
      if (known.match || !this.#tracksCoverage || heightHint >= known.origin) return known;
      const end = known.origin - 1;
      known.origin = heightHint;
      return this.#scan(known, request, heightHint, end);
    }
    if (this.#watches.size >= maxWatches) {
      const message = `the simulated chain notifier already follows ${maxWatches} requests. Restart the node.`;
      throw new RpcError("RESOURCE_EXHAUSTED", message);
    }
    const cached = this.#ledger.walletRecords.get(this.#hintPrefix + key) as HeightHint | undefined;
    const isCovered = cached && (!this.#tracksCoverage || heightHint >= cached.origin);
    const { origin, height: start } =
      isCovered && cached.height > heightHint ? cached : { origin: heightHint, height: heightHint };
    const watch = { key, origin, subscribers: new Set<Subscriber>(), match: undefined };
    this.#watches.set(key, watch);
    return this.#scan(watch, request, start, this.#height);
  }

  /** Takes the oldest match in a range of blocks. Before 0.22, lnd takes one from the newest block. */
  #scan(watch: Watch, request: WatchRequest, start: number, end: number): Watch {
    if (start > this.#height) return watch;
    const { chain } = this.#ledger;
    const [from, to] = request.usesIndex ? [0, this.#height] : [start, Math.min(end, this.#height)];
    const direction = this.#tracksCoverage ? 1 : -1;
    [watch.match] = request
      .listMatches(chain)
      .flatMap((match) => {
        const { height = -1 } = chain.transaction(match.transaction.txid) ?? {};
        const block = height >= from && height <= to ? chain.blockAt(height) : undefined;
        return block ? { ...match, block } : [];
      })
      .sort((a, b) => direction * (a.block.height - b.block.height) || toIndex(a) - toIndex(b));
    this.#saveHint(watch);
    return watch;
  }

  #notify({ match, subscribers }: Watch): void {
    if (match === undefined) return;
    const confirmations = this.#height - match.block.height + 1;
    for (const subscriber of subscribers) {
      if (!subscriber.isNotified && confirmations >= subscriber.confirmations)
        send(subscriber, match);
    }
  }

  #saveHint({ key, origin, match }: Watch): void {
    const hint: HeightHint = { origin, height: match?.block.height ?? this.#height };
    this.#ledger.walletRecords.set(this.#hintPrefix + key, hint);
  }
}

/** Returns the position of a match in its block. */
export function toIndex({ block, transaction }: MinedMatch): number {
  return block.transactions.findIndex(({ txid }) => txid === transaction.txid);
}

function send(subscriber: Subscriber, event: WatchEvent): void {
  subscriber.isNotified = event !== "reorg";
  if (!subscriber.events.push(event))
    subscriber.events.close(new RpcError("RESOURCE_EXHAUSTED", "too slow"));
}
