import { Channel, type Contract } from "@leaderlab/ledger";
import type { ChannelGraph } from "@leaderlab/lnd-lightning";
import type * as lnd from "@leaderlab/proto/lnd";
import type { Tip } from "../programs/btcd.ts";

/** What one node says about its channels and connections. */
export interface NodeReport {
  readonly channels: readonly lnd.Channel[];
  readonly pending: lnd.PendingChannelsResponse;
  readonly peers: readonly string[];
}

/** The fields that lnd reports for a channel in any status. */
type Reported = Pick<
  lnd.Channel,
  "channel_point" | "capacity" | "local_balance" | "remote_balance" | "private"
> & { readonly peer: string; readonly isFunder: boolean };

/** lnd asks for at most this many confirmations. */
const maxConfirmations = 6;

/** A real channel. Its balances are the whole satoshis that a side has last reported. */
class ObservedChannel extends Channel {
  readonly balances = new Map<string, bigint>();
  /** The sides that still list it. */
  readonly listedBy = new Set<string>();
  /** The maturity height that each side reports for a confirmed force close. */
  readonly maturities = new Map<string, number>();

  override balanceOf(identity: string): bigint {
    return this.balances.get(identity) ?? 0n;
  }
}

/** The chain and the channels of real nodes, as far as the nodes have reported them. */
export class ObservedGraph implements ChannelGraph {
  readonly chain: { tip: Tip } = { tip: { height: 0, hash: "" } };
  readonly peers = { of: (pubkey: string) => this.#peers.get(pubkey) ?? [] };
  /** Called for each channel in a report, and for each that has left it. */
  onChange = (_channel: Channel) => {};
  readonly #channels = new Map<string, ObservedChannel>();
  /** The connections of each node that is online. */
  readonly #peers = new Map<string, readonly string[]>();

  get channels(): readonly Channel[] {
    return [...this.#channels.values()];
  }

  channelsOf(pubkey: string): readonly Channel[] {
    return this.channels.filter((channel) => channel.has(pubkey));
  }

  channelAt(point: string): Channel | undefined {
    return this.#channels.get(point);
  }

  isOnline(pubkey: string): boolean {
    return this.#peers.has(pubkey);
  }

  /** Returns the nodes that `from` reaches over active channels that can each carry `amountMsat`. */
  listReachable(from: string, amountMsat = 0n): ReadonlySet<string> {
    const reached = new Set([from]);
    for (const node of reached) {
      for (const channel of this.channelsOf(node))
        if (channel.isActive && channel.spendableOf(node) >= amountMsat)
          reached.add(channel.peerOf(node));
    }
    return reached;
  }

  noteOffline(pubkey: string): void {
    this.#peers.delete(pubkey);
    for (const channel of this.channelsOf(pubkey)) channel.isActive = false;
  }

  /** Whether a node has seen a channel's close confirm, or has no part in the channel. */
  hasSeenClose(pubkey: string, point: string): boolean {
    const channel = this.#channels.get(point);
    return !channel?.listedBy.has(pubkey) || channel.maturities.has(pubkey);
  }

  /** Forgets a peer that was removed, and that will never sweep its funds. */
  remove(pubkey: string): void {
    this.update(pubkey, undefined);
    this.noteOffline(pubkey);
  }

  update(self: string, report: NodeReport | undefined): void {
    this.#peers.set(self, report?.peers ?? []);
    for (const channel of this.#channels.values()) channel.listedBy.delete(self);
    for (const open of report?.channels ?? []) this.#noteOpen(self, open);
    const { pending_open_channels, waiting_close_channels, pending_force_closing_channels } =
      report?.pending ?? {};
    for (const { channel } of pending_open_channels ?? []) this.#notePending(self, channel);
    for (const { channel, closing_txid } of waiting_close_channels ?? []) {
      const isForced = channel?.chan_status_flags.includes("CommitBroadcasted") === true;
      const closing = this.#notePending(self, channel);
      if (closing) noteClosing(closing, { txid: closing_txid, by: self, isForced });
    }
    for (const { channel, closing_txid, maturity_height } of pending_force_closing_channels ?? []) {
      const closed = this.#notePending(self, channel);
      if (closed === undefined) continue;
      const contracts = [...closed.maturities.set(self, maturity_height).values()].map(
        (maturity) => ({ state: "locked", maturity }) as unknown as Contract,
      );
      noteClosing(closed, { txid: closing_txid, by: self, isForced: true });
      Object.assign(closed.closing as object, { contracts, unresolved: closed.listedBy });
      closed.edit().status = "closed";
    }
    for (const channel of this.#channels.values()) {
      if (channel.listedBy.size === 0) channel.edit().status = "closed";
      channel.isActive &&= channel.status === "open";
      if (channel.has(self)) this.onChange(channel);
    }
  }

  #noteOpen(self: string, open: lnd.Channel): void {
    const { remote_pubkey: peer, initiator: isFunder } = open;
    const channel = this.#note(self, { ...open, peer, isFunder });
    const htlcs = open.pending_htlcs.map((htlc) => ({
      index: Number(htlc.htlc_index),
      from: htlc.incoming ? peer : self,
      amountMsat: 1000n * BigInt(htlc.amount),
      hash: htlc.hash_lock.toString("hex"),
      expiry: htlc.expiration_height,
      origin: undefined,
    }));
    Object.assign(channel, {
      id: open.chan_id,
      // A side that has yet to notice a close still lists the channel.
      status: channel.closing ? channel.status : "open",
      fundingHeight: Number(BigInt(open.chan_id) >> 40n),
      isActive: open.active && this.isOnline(peer),
      htlcs,
    });
    Object.assign(channel.terms, { feePerKw: BigInt(open.fee_per_kw) });
  }

  #notePending(self: string, pending: lnd.PendingChannelsResponse_PendingChannel | null) {
    if (pending === null) return undefined;
    const isFunder = pending.initiator === "INITIATOR_LOCAL";
    return this.#note(self, { ...pending, peer: pending.remote_node_pub, isFunder });
  }

  #note(self: string, reported: Reported): ObservedChannel {
    const { channel_point: point, peer, isFunder } = reported;
    const [txid = "", index] = point.split(":");
    const channel =
      this.#channels.get(point) ??
      new ObservedChannel({
        point: { txid, index: Number(index) },
        capacity: BigInt(reported.capacity),
        funder: isFunder ? self : peer,
        fundee: isFunder ? peer : self,
        pushed: BigInt(isFunder ? reported.remote_balance : reported.local_balance),
        isPrivate: reported.private,
        memo: "",
        pendingId: "",
        confirmations: maxConfirmations,
      });
    this.#channels.set(point, channel);
    channel.listedBy.add(self);
    channel.balances.set(self, 1000n * BigInt(reported.local_balance));
    channel.balances.set(peer, 1000n * BigInt(reported.remote_balance));
    return channel;
  }
}

function noteClosing(channel: Channel, close: { txid: string; by: string; isForced: boolean }) {
  if (channel.closing !== undefined) return;
  const unknown = { height: undefined, maturity: undefined, payouts: new Map(), isSwept: false };
  Object.assign(channel, { status: "closing", htlcs: [], closing: { ...close, ...unknown } });
}
