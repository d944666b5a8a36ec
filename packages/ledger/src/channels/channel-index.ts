import { pointText } from "../chain/transaction.ts";
import type { Channel } from "./channel.ts";

/** Mirrors: lnd aliasmgr.StartingAlias. */
const firstAlias = 17_592_186_044_416_000_000n;
/** Both sides of a zero-conf channel use one alias, from a range that no node reaches. */
const firstSharedAlias = firstAlias + 65_536n;

/** A ledger's channels, closed ones too, by everything that they are looked up by. */
export class ChannelIndex {
  /** The oldest first. */
  readonly all: Channel[] = [];
  /** Those that a new block may change. */
  readonly unsettled: Set<Channel> = new Set();
  readonly #nextAlias = new Map<string, bigint>();
  readonly #byPoint = new Map<string, Channel>();
  readonly #byId = new Map<string, Channel>();
  readonly #byNode = new Map<string, Channel[]>();
  readonly #byTransaction = new Map<string, Channel[]>();

  add(channel: Channel): void {
    const { point, funder, fundee, confirmations } = channel.terms;
    this.all.push(channel);
    this.unsettled.add(channel);
    this.#byPoint.set(pointText(point), channel);
    for (const side of [funder, fundee]) {
      const own = this.#nextAlias.get(side) ?? firstAlias;
      this.#nextAlias.set(side, own + 1n);
      const alias = confirmations === 0 ? firstSharedAlias + BigInt(this.all.length) : own;
      channel.aliases.set(side, String(alias));
      this.show(channel, side);
    }
    append(this.#byTransaction, point.txid, channel);
  }

  /** Lists a channel among those of a node. */
  show(channel: Channel, identity: string): void {
    append(this.#byNode, identity, channel);
  }

  hide(channel: Channel, identity: string): void {
    this.#byNode.set(
      identity,
      this.of(identity).filter((one) => one !== channel),
    );
  }

  /** A channel has got an id. */
  noteId(channel: Channel, id: string): void {
    this.#byId.set(id, channel);
  }

  /** A transaction closes a channel. */
  noteClosing(channel: Channel, txid: string): void {
    this.unsettled.add(channel);
    append(this.#byTransaction, txid, channel);
  }

  /** A block has been applied to a channel. */
  noteBlock(channel: Channel): void {
    if (isSettled(channel)) this.unsettled.delete(channel);
  }

  at(point: string): Channel | undefined {
    return this.#byPoint.get(point);
  }

  withId(id: string): Channel | undefined {
    return this.#byId.get(id);
  }

  /** A node's channels, the oldest first. */
  of(identity: string): readonly Channel[] {
    return this.#byNode.get(identity) ?? [];
  }

  /** Those that a transaction opens or closes. */
  in(txid: string): readonly Channel[] {
    return this.#byTransaction.get(txid) ?? [];
  }
}

/** Whether further blocks change nothing: a channel that all know who may know it, or one whose coins are paid out. */
function isSettled({ status, isAnnounced, terms, closing, confirmedId }: Channel): boolean {
  if (status === "open") return isAnnounced || (terms.isPrivate && confirmedId !== "0");
  return status === "closed" && closing?.isSwept === true;
}

function append(lists: Map<string, Channel[]>, key: string, channel: Channel): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [channel]);
  else list.push(channel);
}
