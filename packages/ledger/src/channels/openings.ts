import type { ChainBlock } from "../chain/block.ts";
import type { Chain } from "../chain/chain.ts";
import type { Transaction, TxOutput } from "../chain/transaction.ts";
import type { LedgerEvent } from "../events.ts";
import { LedgerError } from "../ledger-error.ts";
import type { Peers } from "../peers.ts";
import { type ChannelPolicy, defaultPolicy } from "../routes/policy.ts";
import { Channel } from "./channel.ts";
import type { ChannelIndex } from "./channel-index.ts";
import type { ChannelTerms } from "./channel-terms.ts";
import { channelKeys } from "./channel-transactions.ts";
import { shortChannelId } from "./short-channel-id.ts";

/** What a new channel needs. */
export interface OpenOrder extends Omit<ChannelTerms, "point"> {
  /** The caller broadcasts the funding transaction later, or never. */
  readonly isWithheld?: boolean;
  /** Builds and signs the transaction with this output. */
  readonly fund: (output: TxOutput) => Transaction;
}

const maxChannels = 10_000;
/** From this many blocks on a channel is announced to all nodes. */
const announcedAfter = 6;

/** What opening needs of the ledger. */
export interface OpeningsParts {
  readonly chain: Chain;
  readonly channels: ChannelIndex;
  readonly peers: Peers;
  readonly unixNow: () => number;
  readonly emit: (to: string, event: LedgerEvent) => void;
  readonly emitAll: (event: LedgerEvent) => void;
  readonly broadcast: (transaction: Transaction) => void;
  readonly activate: (channel: Channel) => void;
}

/** Takes channels from their funding to their announcement. */
export class Openings {
  readonly #parts: OpeningsParts;

  constructor(parts: OpeningsParts) {
    this.#parts = parts;
  }

  open({ fund, isWithheld = false, ...terms }: OpenOrder): Channel {
    if (this.#parts.channels.all.length >= maxChannels)
      throw new LedgerError("tooManyChannels", maxChannels);
    const { fundingScript: script } = channelKeys(terms);
    const transaction = fund({ amount: terms.capacity, script });
    if (!isWithheld) this.#parts.chain.checkSpend(transaction);
    const index = transaction.outputs.findIndex(
      (output) => output.script === script && output.amount === terms.capacity,
    );
    const channel = new Channel({ ...terms, point: { txid: transaction.txid, index } });
    this.#parts.channels.add(channel);
    const { funder, fundee } = terms;
    const pending = { kind: "channel", change: "PENDING_OPEN_CHANNEL", channel } as const;
    this.#parts.emit(fundee, pending);
    if (!isWithheld) this.#parts.broadcast(transaction);
    this.#parts.emit(fundee, { kind: "backup" });
    this.#parts.emit(funder, pending);
    this.#parts.emit(funder, { kind: "backup" });
    if (terms.confirmations === 0) this.#start(channel, channel.aliases.get(funder) ?? "0");
    return channel;
  }

  /** Applies a new block to a channel. */
  confirm(channel: Channel, block: ChainBlock): void {
    if (channel.closing !== undefined) return;
    if (channel.confirmedId === "0") this.#confirmFunding(channel, block);
    if (channel.status === "open" && !channel.isAnnounced) this.#announce(channel, block);
  }

  #confirmFunding(channel: Channel, { height }: ChainBlock): void {
    const { point, confirmations } = channel.terms;
    const funding = this.#parts.chain.transaction(point.txid);
    if (funding?.height === undefined) return;
    channel.fundingHeight = funding.height;
    if (height - funding.height + 1 < confirmations) return;
    channel.confirmedId = shortChannelId(this.#parts.chain, point, funding.height);
    this.#parts.channels.noteId(channel, channel.confirmedId);
    if (channel.status === "pending") this.#start(channel, channel.confirmedId);
  }

  /** Makes a channel usable. */
  #start(channel: Channel, id: string): void {
    const { funder, fundee } = channel.terms;
    channel.id = id;
    this.#parts.channels.noteId(channel, id);
    channel.status = "open";
    channel.openedAt = this.#parts.unixNow();
    for (const side of [funder, fundee]) channel.policies.set(side, firstPolicy(channel, side));
    for (const side of [fundee, funder]) {
      this.#parts.emit(side, { kind: "channel", change: "OPEN_CHANNEL", channel });
      this.#parts.emit(side, { kind: "backup" });
    }
    if (this.#parts.peers.has(funder, fundee)) this.#parts.activate(channel);
    for (const side of [funder, fundee]) {
      this.#parts.emit(side, { kind: "graph", change: { kind: "policy", channel, from: side } });
    }
  }

  #announce(channel: Channel, { height }: Pick<ChainBlock, "height">): void {
    const { isPrivate, funder, fundee } = channel.terms;
    if (isPrivate || height - (channel.fundingHeight ?? height) + 1 < announcedAfter) return;
    channel.isAnnounced = true;
    for (const from of [funder, fundee]) {
      this.#parts.emitAll({ kind: "graph", change: { kind: "policy", channel, from } });
    }
  }
}

/** A side's policy, within what its peer accepts. */
function firstPolicy(channel: Channel, side: string): ChannelPolicy {
  const { capacity, sides } = channel.terms;
  const policy = {
    ...defaultPolicy(capacity, Math.floor(channel.openedAt / 1000)),
    ...sides?.get(side)?.policy,
  };
  const { minHtlcMsat, maxInFlightMsat } = channel.limitsOf(side);
  return {
    ...policy,
    minHtlcMsat: minHtlcMsat > policy.minHtlcMsat ? minHtlcMsat : policy.minHtlcMsat,
    maxHtlcMsat: maxInFlightMsat < capacity * 1000n ? maxInFlightMsat : capacity * 1000n,
  };
}
