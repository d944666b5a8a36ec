import { pointText } from "../chain/transaction.ts";
import type { Channel } from "./channel.ts";

/** Mirrors: lnd aliasmgr.StartingAlias. */
const firstAlias = 17_592_186_044_416_000_000n;
/**
 * Both sides of a zero-conf channel share one alias. Shared aliases start here, above the range
 * used for per-node aliases.
 */
const firstSharedAlias = firstAlias + 65_536n;

/** Indexes all channels, including closed ones, by channel point, ID, node and transaction. */
export class ChannelIndex {
  /** All channels, oldest first. */
  readonly all: Channel[] = [];
  /** The channels that a new block may still affect. */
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
      const nodeAlias = this.#nextAlias.get(side) ?? firstAlias;
      this.#nextAlias.set(side, nodeAlias + 1n);
      const alias = confirmations === 0 ? firstSharedAlias + BigInt(this.all.length) : nodeAlias;
      channel.aliases.set(side, String(alias));
      this.addToNode(channel, side);
    }
    append(this.#byTransaction, point.txid, channel);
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
}

/**
 * Whether a channel is unaffected by further blocks, because it is fully open or fully resolved.
 */
function isSettled({ status, isAnnounced, terms, closing, confirmedId }: Channel): boolean {
  if (status === "open") return isAnnounced || (terms.isPrivate && confirmedId !== "0");
  return status === "closed" && closing?.isSwept === true;
}

function append(lists: Map<string, Channel[]>, key: string, channel: Channel): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [channel]);
  else list.push(channel);
}
