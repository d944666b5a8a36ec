import { pointText } from "../chain/transaction.ts";
import type { LedgerNode } from "../ledger-node.ts";
import type { Channel } from "./channel.ts";

/** Finds the channels of which a process has an old state. */
export class OutdatedChannels {
  /** The updates of its channels that a process knew when another one with its key took its place. */
  readonly #copies = new WeakMap<LedgerNode, ReadonlyMap<Channel, number>>();

  noteReplaced(node: LedgerNode, channels: readonly Channel[]): void {
    this.#copies.set(node, new Map(channels.map((channel) => [channel, channel.updates])));
  }

  /** The open ones, for a process that joins. Marks those that its database lacks as lost. */
  find(node: LedgerNode, channels: readonly Channel[]): readonly Channel[] {
    const { identity, stored } = node;
    const copies = this.#copies.get(node);
    this.#copies.delete(node);
    return channels.filter((channel) => {
      const point = pointText(channel.terms.point);
      const isMissing = copies === undefined && stored?.has(point) === false;
      if (isMissing && channel.saved.has(identity)) channel.lostBy.add(identity);
      const isCurrent =
        copies === undefined
          ? (stored?.get(point) ?? 0) >= (channel.saved.get(identity) ?? 0)
          : (copies.get(channel) ?? channel.updates) === channel.updates;
      return !isCurrent && channel.status === "open";
    });
  }
}
