import { type Clock, createSeededRandom, type Random } from "@leaderlab/clock";
import type { Channel, LedgerEvent } from "@leaderlab/ledger";
import type { LagConfig } from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { DelayQueue } from "./delay-queue.ts";

/** The ranges from which delays are drawn, in milliseconds. */
const delays = {
  /** The receiver of an HTLC waits for its peer's commitment, which lnd batches for 50 ms. */
  incomingHtlc: [50, 150],
  outgoingHtlc: [5, 50],
  /** For each channel of its route, how long an HTLC stays in flight. */
  transit: [150, 250],
  block: [20, 200],
} as const;

/** The range from SERVER_ACTIVE to active channels. lnd took 0.2 s, and 1.9 s with etcd 20 ms away. */
export const dialingMs = [500, 1900] as const;

/** The dependencies of a `Lag`. */
export interface LagDeps {
  readonly config: LagConfig;
  readonly identity: string;
  /** The node's alias. Nodes with the same seed and different aliases get different delays. */
  readonly alias: string;
  readonly clock: Pick<Clock, "now" | "setTimer">;
  /** Aborts when the node shuts down. */
  readonly signal: AbortSignal;
}

/**
 * Makes what a node reports trail the ledger, as with `--sim.lag`: channel balances after a payment,
 * the wallet and channels after a block, and gossip. The ledger itself never lags.
 */
export class Lag {
  readonly #deps: LagDeps;
  readonly #random: Random;
  /** A source of its own, so that a seed's other delays do not depend on how often the node pays. */
  readonly #transitRandom: Random;
  readonly #events: DelayQueue;
  readonly #gossip: DelayQueue;
  readonly #dials: DelayQueue;
  readonly #tricklePhaseMs: number;
  /** Each channel as of its latest event. */
  readonly #latest = new WeakMap<Channel, Channel>();
  /** For each channel with delayed events, the state that the node still reports. */
  readonly #stale = new Map<Channel, Channel>();
  #tipHeight = 0;
  /** How many blocks have been disconnected. */
  #rewinds = 0;
  #syncedHeight: number | undefined;

  constructor(deps: LagDeps) {
    const { config, alias, clock, signal } = deps;
    this.#deps = deps;
    const hash = sha256(`${config.seed} ${alias}`);
    this.#random = createSeededRandom(hash.readUIntBE(0, 6));
    this.#transitRandom = createSeededRandom(hash.readUIntBE(6, 6));
    this.#events = new DelayQueue(clock);
    this.#gossip = new DelayQueue(clock);
    this.#dials = new DelayQueue(clock);
    this.#tricklePhaseMs = this.#random.nextFloat() * config.trickleMs - clock.now();
    signal.addEventListener(
      "abort",
      () => {
        for (const queue of [this.#dials, this.#events, this.#gossip]) queue.clear();
      },
      { once: true },
    );
  }

  /** The height that the wallet has reached, or undefined if it is synced. */
  get syncedHeight(): number | undefined {
    return this.#syncedHeight;
  }

  /** Records the current state of channels that existed before the node started. */
  track(channels: readonly Channel[]): void {
    for (const channel of channels) this.#latest.set(channel, channel.snapshot());
  }

  /** Returns a channel as the node reports it. Closes are never delayed. */
  view(channel: Channel): Channel {
    return channel.closing === undefined ? (this.#stale.get(channel) ?? channel) : channel;
  }

  /** Applies a ledger event once the node would have processed it, and then calls `publish`. */
  apply(event: LedgerEvent, publish: () => void): void {
    if (event.kind === "blockDisconnected") this.#rewindTo(event.block.height - 1);
    if (event.kind === "block") this.#applyBlock(event.block.height, publish);
    else if (event.kind === "channel") this.#applyChannel(event.channel, publish);
    else this.#events.add(0, publish);
  }

  /** Postpones the connections to the peers, which lnd dials in the background. */
  delayDialing(dial: () => void): void {
    this.#dials.add(this.#draw(dialingMs), dial);
  }

  /** Returns how many milliseconds an HTLC takes over this many channels. */
  drawTransitMs(hopCount: number): number {
    return hopCount * this.#draw(delays.transit, this.#transitRandom);
  }

  /** Holds gossip until the next batch. lnd releases one every `--trickledelay`. */
  readonly delayGossip = (deliver: () => void): void => {
    const { clock, config } = this.#deps;
    const intervalMs = Math.max(1, config.trickleMs);
    this.#gossip.add(intervalMs - ((clock.now() + this.#tricklePhaseMs) % intervalMs), deliver);
  };

  /** Applies everything that is delayed, and returns whether there was anything. */
  readonly catchUp = (): boolean =>
    [this.#dials.flush(), this.#events.flush(), this.#gossip.flush()].includes(true);

  #applyBlock(height: number, publish: () => void): void {
    this.#tipHeight = height;
    this.#syncedHeight ??= height - 1;
    const rewinds = this.#rewinds;
    this.#events.add(this.#draw(delays.block), () => {
      const isOnBestChain = rewinds === this.#rewinds;
      if (isOnBestChain) this.#syncedHeight = height === this.#tipHeight ? undefined : height;
      publish();
    });
  }

  /** Deviates: the wallet forgets a disconnected block at once. */
  #rewindTo(height: number): void {
    this.#rewinds += 1;
    this.#tipHeight = height;
    const synced = this.#syncedHeight;
    if (synced === undefined || synced >= height) this.#syncedHeight = undefined;
    else this.#applyBlock(height, () => {});
  }

  #applyChannel(channel: Channel, publish: () => void): void {
    const [before, after] = [this.#latest.get(channel), channel.snapshot()];
    this.#latest.set(channel, after);
    if (before !== undefined && !this.#stale.has(channel)) this.#stale.set(channel, before);
    const resolved = before?.htlcs.find((htlc) => !after.htlcs.includes(htlc));
    const range =
      resolved?.from === this.#deps.identity ? delays.outgoingHtlc : delays.incomingHtlc;
    this.#events.add(resolved === undefined ? 0 : this.#draw(range), () => {
      if (this.#latest.get(channel) === after) this.#stale.delete(channel);
      else this.#stale.set(channel, after);
      publish();
    });
  }

  #draw([minMs, maxMs]: readonly [number, number], random = this.#random): number {
    return minMs + Math.floor(random.nextFloat() * (maxMs - minMs));
  }
}
