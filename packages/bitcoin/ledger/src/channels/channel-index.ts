import { pointText } from "../chain/transaction.ts";
import { convertedTable, mapTable, type StateTables, TrackedMap } from "../state/state-table.ts";
import { Channel, type SavedChannel } from "./channel.ts";

/** Mirrors: lnd aliasmgr.StartingAlias. */
const firstAlias = 17_592_186_044_416_000_000n;

/** Indexes all channels, including closed ones, by channel point, ID, node and transaction. */
export class ChannelIndex {
  /** All channels, oldest first. */
  readonly all: Channel[] = [];
  /** The channels that a new block may still affect. */
  readonly unsettled: Set<Channel> = new Set();
  /** The same channels as `all`, by position. */
  readonly #rows = new TrackedMap<Channel>();
  readonly #nextAlias = new Map<string, bigint>();
  readonly #byPoint = new Map<string, Channel>();
  readonly #byId = new Map<string, Channel>();
  readonly #byNode = new Map<string, Channel[]>();
  readonly #byTransaction = new Map<string, Channel[]>();

  add(channel: Channel): void {
    const { funder, fundee, confirmations, hasAliases = true } = channel.terms;
    this.#register(channel);
    const sharedAlias = confirmations === 0 ? this.#findSharedAlias(funder, fundee) : undefined;
    for (const side of [funder, fundee]) {
      this.addToNode(channel, side);
      if (!hasAliases && confirmations > 0) continue;
      const alias = sharedAlias ?? this.#nextAlias.get(side) ?? firstAlias;
      this.#nextAlias.set(side, alias + 1n);
      channel.edit(channel.aliases).set(side, String(alias));
    }
  }

  /** Adds a channel to a node's list. */
  addToNode(channel: Channel, identity: string): void {
    append(this.#byNode, identity, channel);
  }

  removeFromNode(channel: Channel, identity: string): void {
    this.#byNode.set(
      identity,
      this.byNode(identity).filter((other) => other !== channel),
    );
  }

  /** Indexes a channel under a newly assigned ID. */
  indexById(channel: Channel, id: string): void {
    this.#byId.set(id, channel);
  }

  /** Indexes a channel under its closing transaction. */
  indexByClosingTx(channel: Channel, txid: string): void {
    this.unsettled.add(channel);
    append(this.#byTransaction, txid, channel);
  }

  /** Stops tracking a channel if later blocks can no longer affect it. */
  untrackIfSettled(channel: Channel): void {
    if (isSettled(channel)) this.unsettled.delete(channel);
  }

  byPoint(point: string): Channel | undefined {
    return this.#byPoint.get(point);
  }

  byId(id: string): Channel | undefined {
    return this.#byId.get(id);
  }

  /** Returns a node's channels, oldest first. */
  byNode(identity: string): readonly Channel[] {
    return this.#byNode.get(identity) ?? [];
  }

  /** Returns the channels that a transaction opens or closes. */
  byTransaction(txid: string): readonly Channel[] {
    return this.#byTransaction.get(txid) ?? [];
  }

  /** Returns the state to save. The indexes are rebuilt from the channels. */
  stateTables(): StateTables {
    return {
      nextAliases: mapTable(this.#nextAlias),
      channels: convertedTable<Channel, SavedChannel>(this.#rows, {
        toRow: (channel) => channel.save(),
        restore: (saved) => this.#restore(Channel.restore(saved)),
      }),
    };
  }

  /**
   * Returns the first alias that is free on both sides of a zero-conf channel. It also serves as
   * the channel's ID, so no other channel in the lab may have it as its ID.
   */
  #findSharedAlias(funder: string, fundee: string): bigint {
    const ofFunder = this.#nextAlias.get(funder) ?? firstAlias;
    const ofFundee = this.#nextAlias.get(fundee) ?? firstAlias;
    let alias = ofFunder > ofFundee ? ofFunder : ofFundee;
    while (this.#byId.has(String(alias))) alias += 1n;
    return alias;
  }

  #register(channel: Channel): void {
    const { point } = channel.terms;
    const key = String(this.all.length);
    this.all.push(channel);
    this.#rows.set(key, channel);
    channel.onEdit(() => this.#rows.touch(key));
    this.unsettled.add(channel);
    this.#byPoint.set(pointText(point), channel);
    append(this.#byTransaction, point.txid, channel);
  }

  #restore(channel: Channel): void {
    const { terms, id, confirmedId, closing, abandonedAt } = channel;
    // The link that outlived a force close has ended with its connection.
    if (closing?.peerView === "active") channel.edit(closing).peerView = "inactive";
    this.#register(channel);
    for (const side of [terms.funder, terms.fundee]) {
      if (!abandonedAt.has(side)) this.addToNode(channel, side);
    }
    for (const known of [id, confirmedId]) if (known !== "0") this.indexById(channel, known);
    if (closing !== undefined) this.indexByClosingTx(channel, closing.txid);
    this.untrackIfSettled(channel);
  }
}

/**
 * Whether a channel is unaffected by further blocks, because it is fully open or fully resolved.
 */
function isSettled(channel: Channel): boolean {
  const { status, isAnnounced, terms, closing, confirmedId } = channel;
  if (status === "open") return isAnnounced || (terms.isPrivate && confirmedId !== "0");
  return status === "closed" && closing?.isSwept === true && !closing.unresolved?.size;
}

function append(lists: Map<string, Channel[]>, key: string, channel: Channel): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [channel]);
  else list.push(channel);
}
