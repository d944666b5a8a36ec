import { type Clock, LinkedAbortController, untilResumed } from "@leaderlab/clock";
import type { Channel, Ledger, LedgerNode } from "@leaderlab/ledger";
import type { Log } from "@leaderlab/lnd-node";
import type { ChannelStore } from "../channels/channel-store.ts";
import type { DialHold } from "../htlc/dial-hold.ts";
import type { Lag } from "../streams/lag.ts";

/** How long a running node takes to detect that its peers have disconnected. */
const noticeMs = 100;
/** The detection delay after a partition heals, which models the TCP retransmission timeout. */
const retransmitMs = 5000;
/** lnd's `--minbackoff`. */
export const redialMs = 1000;

/** The dependencies of `PeerConnections`. */
export interface PeerConnectionsDeps {
  readonly ledger: Ledger;
  readonly identity: string;
  readonly channelStore: ChannelStore;
  readonly clock: Clock;
  readonly log: Log;
  readonly lag: Lag | undefined;
  /** See `LightningNetwork.dialHolds`. */
  readonly dialHolds: Map<string, DialHold> | undefined;
  readonly isPartitioned?: (() => boolean) | undefined;
  /** Aborts when the node shuts down. */
  readonly signal: AbortSignal;
  /** Called on each connect and reconnect. The signal aborts on disconnect. */
  readonly onConnected: (signal: AbortSignal) => void;
}

/**
 * One process's connections to its peers, which another process with the same wallet can take.
 *
 *     dialing ──► connected ──► halfOpen ──► closed ──► idle
 *                     ▲───────────────────────────────────┘
 *
 * While they are half-open, the process still has its own copy of each channel, and a write of that
 * copy corrupts a channel that has changed since. An idle process reconnects when it pays or dials,
 * or when no other process is connected. That is safe, because each connection reloads its channels.
 */
export class PeerConnections {
  readonly #deps: PeerConnectionsDeps;
  readonly #hold: DialHold | undefined;
  #state: "dialing" | "connected" | "halfOpen" | "closed" | "idle" = "dialing";
  #node: LedgerNode | undefined;
  /** Aborts on the next connect or disconnect. */
  #phase: LinkedAbortController | undefined;
  /** The update count of each active channel at the time of the disconnect. */
  #copies: ReadonlyMap<Channel, number> = new Map();
  #idle: Promise<void> | undefined;

  constructor(deps: PeerConnectionsDeps) {
    this.#deps = deps;
    this.#hold = deps.dialHolds?.get(deps.identity);
    deps.dialHolds?.delete(deps.identity);
  }

  /** Whether the process has to serve for a while before it connects to its peers. */
  get dialsLater(): boolean {
    return this.#deps.lag !== undefined || this.#hold?.isReleased === false;
  }

  /** The peers that this process considers connected. */
  get peers(): readonly string[] {
    return this.#deps.ledger.peers.of(this.#deps.identity).filter((peer) => this.has(peer));
  }

  /** Whether this process considers a peer connected. The ledger only knows that for its key. */
  has(peer: string): boolean {
    const { ledger, identity } = this.#deps;
    return this.#state !== "closed" && this.#state !== "idle" && ledger.peers.has(identity, peer);
  }

  /** Whether a payment would find the node's channels usable. */
  get canSend(): boolean {
    return this.#state !== "closed";
  }

  /** Joins the ledger until the node shuts down. */
  join(node: LedgerNode): void {
    this.#node = node;
    this.#deps.signal.addEventListener("abort", this.#goOnline(node), { once: true });
    if (!node.dialsLater) this.#onConnected();
  }

  /** Dials the peers of a node that joined without them. */
  onServing(): void {
    const { lag } = this.#deps;
    if (this.#state !== "dialing") return;
    const dial = () => (this.#hold ? this.#hold.defer(() => this.#dial()) : this.#dial());
    if (lag) lag.delayDialing(dial);
    else dial();
  }

  /** Ends the process's hold and all its lag, and returns whether anything was delayed. */
  catchUp(): boolean {
    return [this.#hold?.release(), this.#deps.lag?.catchUp()].includes(true);
  }

  /** Completes the connections and payments that were waiting for a paused process. */
  onResumed(): void {
    if (this.#state === "connected") this.#deps.ledger.reconnect(this.#deps.identity);
  }

  /** Called when the peers disconnect, because another process has connected to them. */
  onReplaced(): void {
    const { ledger, identity } = this.#deps;
    const channels = ledger.channelsOf(identity).filter(({ isActive }) => isActive);
    const dueHeights = new Map(channels.map((channel) => [channel, this.#findDueHeight(channel)]));
    this.#copies = new Map(channels.map((channel) => [channel, channel.updates]));
    this.#state = "halfOpen";
    const signal = this.#startPhase();
    this.#idle = this.#noticeHangUp(dueHeights, signal);
    this.#idle
      .then(() => this.#reconnectWhenVacant(signal))
      .catch((error) => {
        if (!signal.aborted) throw error;
      });
  }

  /**
   * Called before a new HTLC is offered. Returns a promise if the HTLC cannot reach the peer yet.
   * Call it again once that has resolved.
   */
  prepareToSend(channel: Channel | undefined): Promise<void> | undefined {
    if (this.#state === "idle") this.#reconnect();
    if (this.#state === "halfOpen" && channel) void this.#writeCopy(channel);
    return this.#state === "halfOpen" || this.#state === "closed" ? this.#idle : undefined;
  }

  /** Reconnects a disconnected process once its backoff has passed. */
  async reconnectAfterBackoff(): Promise<void> {
    await this.#idle;
    if (this.#state === "idle") this.#reconnect();
  }

  /**
   * Returns the block height from which the process writes its copy of a channel unasked: at once to
   * finish an update, or else to time out an HTLC that it has offered.
   */
  #findDueHeight(channel: Channel): number {
    if (this.#isMidUpdate(channel)) return 0;
    const offered = channel.htlcs.filter(({ from }) => from === this.#deps.identity);
    return Math.min(...offered.map(({ expiry }) => expiry));
  }

  /** Whether the process has yet to store an update of a channel. */
  #isMidUpdate(channel: Channel): boolean {
    const { identity, lag } = this.#deps;
    return (
      (channel.saved.get(identity) ?? 0) < channel.updates ||
      (lag?.view(channel) ?? channel).updates < channel.updates ||
      channel.htlcs.some(({ preimage, isCanceled }) => preimage !== undefined || isCanceled)
    );
  }

  async #noticeHangUp(
    dueHeights: ReadonlyMap<Channel, number>,
    signal: AbortSignal,
  ): Promise<void> {
    const { ledger, channelStore, clock, isPartitioned } = this.#deps;
    await (untilResumed(clock, signal) ?? clock.sleep(noticeMs, signal));
    while (isPartitioned?.()) {
      while (isPartitioned()) await clock.sleep(redialMs, signal);
      await clock.sleep(retransmitMs, signal);
    }
    for (const [channel, height] of dueHeights)
      if (ledger.chain.tip.height >= height) void this.#writeCopy(channel);
    this.#state = "closed";
    // lnd reads a peer's channels on disconnect, so even an idle process notices a fence.
    const reading = this.#copies.size > 0 ? channelStore.read().catch(() => {}) : undefined;
    await Promise.all([reading, clock.sleep(redialMs, signal)]);
    this.#state = "idle";
  }

  async #reconnectWhenVacant(signal: AbortSignal): Promise<void> {
    const { ledger, identity, clock } = this.#deps;
    while (ledger.isOnline(identity) && ledger.nodeOf(identity)?.frozen === undefined) {
      await clock.sleep(redialMs, signal);
    }
    this.#reconnect();
  }

  /**
   * Writes the process's copy of a channel if it is stale. If the database accepts the write, the
   * peer force closes, which is one of several outcomes on real lnd. Never rejects.
   */
  async #writeCopy(channel: Channel): Promise<void> {
    const { ledger, identity, channelStore, log } = this.#deps;
    const updates = this.#copies.get(channel) ?? channel.updates;
    const isStale = () => updates !== channel.updates && channel.status === "open";
    if (!isStale()) return;
    try {
      await channelStore.touch(channel);
    } catch {
      return;
    }
    if (!isStale()) return;
    const cause = `Overwrote update ${channel.updates} of channel ${channel.id} with a copy from update ${updates}`;
    log("ERR", "SRVR", `${cause}, before noticing that the peer had hung up. It force closes.`);
    ledger.closeOutdated(channel, identity);
  }

  #dial(): void {
    const { ledger, identity, clock, signal } = this.#deps;
    if (this.#state !== "dialing" || signal.aborted) return;
    // A hold can end while the process is paused.
    const resumed = untilResumed(clock, signal);
    if (resumed) {
      resumed.then(
        () => this.#dial(),
        () => {},
      );
      return;
    }
    ledger.reconnect(identity);
    this.#onConnected();
  }

  #reconnect(): void {
    if (this.#node === undefined || this.#deps.signal.aborted) return;
    this.#goOnline(this.#node);
    this.#onConnected();
  }

  /** Reloads the channels and takes the peers. Returns a function that leaves the ledger. */
  #goOnline(node: LedgerNode): () => void {
    const { ledger, identity, lag } = this.#deps;
    lag?.track(ledger.channelsOf(identity));
    return ledger.join(node);
  }

  #onConnected(): void {
    this.#state = "connected";
    this.#deps.onConnected(this.#startPhase());
  }

  #startPhase(): AbortSignal {
    this.#phase?.abort();
    this.#phase = new LinkedAbortController(this.#deps.signal);
    return this.#phase.signal;
  }
}
