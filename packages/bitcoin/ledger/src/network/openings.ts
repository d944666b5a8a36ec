import type { ChainBlock } from "../chain/block.ts";
import type { Chain } from "../chain/chain.ts";
import type { FeeEstimator } from "../chain/fee-estimator.ts";
import { LedgerError } from "../chain/ledger-error.ts";
import type { Transaction, TxOutput } from "../chain/transaction.ts";
import { Channel } from "../channels/channel.ts";
import type { ChannelIndex } from "../channels/channel-index.ts";
import { type ChannelTerms, commitmentFormats } from "../channels/channel-terms.ts";
import { channelKeys } from "../channels/channel-transactions.ts";
import { type ChannelPolicy, defaultPolicy } from "../channels/policy.ts";
import { shortChannelId } from "../channels/short-channel-id.ts";
import type { LedgerEvent } from "./events.ts";

/** A request to open a channel. */
export interface OpenOrder extends Omit<ChannelTerms, "point"> {
  /** If true, the funding transaction is not broadcast, and the caller must broadcast it. */
  readonly isWithheld?: boolean;
  /** Builds and signs a transaction with this funding output. */
  readonly fund: (output: TxOutput) => Transaction;
}

const maxChannels = 10_000;
/** The confirmations after which a public channel is announced. */
const announceConfirmations = 6;

/** The ledger state and functions that `Openings` needs. */
export interface OpeningsDeps {
  readonly chain: Chain;
  readonly channels: ChannelIndex;
  readonly fees: FeeEstimator;
  readonly unixNow: () => number;
  readonly emit: (to: string, event: LedgerEvent) => void;
  readonly emitAll: (event: LedgerEvent) => void;
  readonly broadcast: (transaction: Transaction) => void;
  readonly activate: (channel: Channel) => void;
}

/** Opens channels, and tracks each one from funding to announcement. */
export class Openings {
  readonly #deps: OpeningsDeps;

  constructor(deps: OpeningsDeps) {
    this.#deps = deps;
  }

  open({ fund, isWithheld = false, ...terms }: OpenOrder): Channel {
    if (this.#deps.channels.all.length >= maxChannels)
      throw new LedgerError("tooManyChannels", maxChannels);
    const { fundingScript: script } = channelKeys(terms);
    const transaction = fund({ amount: terms.capacity, script });
    if (!isWithheld) this.#deps.chain.checkSpend(transaction);
    const index = transaction.outputs.findIndex(
      (output) => output.script === script && output.amount === terms.capacity,
    );
    const hasAnchors = commitmentFormats[terms.commitment ?? "ANCHORS"].anchor > 0n;
    const { feePerKw = this.#deps.fees.commitmentSatPerKw(hasAnchors) } = terms;
    const channel = new Channel({ ...terms, feePerKw, point: { txid: transaction.txid, index } });
    this.#deps.channels.add(channel);
    const { funder, fundee } = terms;
    const pendingEvent = { kind: "channel", change: "PENDING_OPEN_CHANNEL", channel } as const;
    this.#deps.emit(fundee, pendingEvent);
    if (!isWithheld) this.#deps.broadcast(transaction);
    this.#deps.emit(fundee, { kind: "backup" });
    this.#deps.emit(funder, pendingEvent);
    this.#deps.emit(funder, { kind: "backup" });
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
    const funding = this.#deps.chain.transaction(point.txid);
    if (funding?.height === undefined) return;
    channel.edit().fundingHeight = funding.height;
    if (height - funding.height + 1 < confirmations) return;
    channel.edit().confirmedId = shortChannelId(this.#deps.chain, point, funding.height);
    this.#deps.channels.indexById(channel, channel.confirmedId);
    if (channel.status === "pending") this.#start(channel, channel.confirmedId);
  }

  /** Makes a channel usable. */
  #start(channel: Channel, id: string): void {
    const { funder, fundee } = channel.terms;
    channel.edit().id = id;
    this.#deps.channels.indexById(channel, id);
    channel.edit().status = "open";
    channel.edit().openedAt = this.#deps.unixNow();
    for (const side of [funder, fundee])
      channel.edit(channel.policies).set(side, initialPolicy(channel, side));
    for (const side of [fundee, funder]) {
      this.#deps.emit(side, { kind: "channel", change: "OPEN_CHANNEL", channel });
      this.#deps.emit(side, { kind: "backup" });
    }
    this.#deps.activate(channel);
    for (const side of [funder, fundee]) {
      this.#deps.emit(side, { kind: "graph", change: { kind: "policy", channel, from: side } });
    }
  }

  #announce(channel: Channel, { height }: Pick<ChainBlock, "height">): void {
    const { isPrivate, funder, fundee } = channel.terms;
    if (isPrivate || height - (channel.fundingHeight ?? height) + 1 < announceConfirmations) return;
    channel.edit().isAnnounced = true;
    for (const from of [funder, fundee]) {
      this.#deps.emitAll({ kind: "graph", change: { kind: "policy", channel, from } });
    }
  }
}

/** Returns a side's initial policy, clamped to its peer's constraints. */
function initialPolicy(channel: Channel, side: string): ChannelPolicy {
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
