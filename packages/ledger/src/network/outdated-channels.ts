import { pointText } from "../chain/transaction.ts";
import type { Channel } from "../channels/channel.ts";
import type { LedgerNode } from "./ledger-node.ts";

/** Detects channels for which a process holds a stale state. */
export class OutdatedChannels {
  /** For each replaced process, the update count of its channels at the time it was replaced. */
  readonly #snapshots = new WeakMap<LedgerNode, ReadonlyMap<Channel, number>>();

  recordReplaced(node: LedgerNode, channels: readonly Channel[]): void {
    this.#snapshots.set(node, new Map(channels.map((channel) => [channel, channel.updates])));
  }

  /**
   * Returns the open channels for which a joining process has a stale state. Also marks channels
   * that are missing from its database as lost.
   */
  find(node: LedgerNode, channels: readonly Channel[]): readonly Channel[] {
    const { identity, stored } = node;
    const snapshot = this.#snapshots.get(node);
    this.#snapshots.delete(node);
    return channels.filter((channel) => {
      // A node deletes a closed channel from its database, although it may still have to sweep it.
      if (channel.status === "closed") return false;
      const point = pointText(channel.terms.point);
      const isMissing = snapshot === undefined && stored?.has(point) === false;
      if (isMissing && channel.saved.has(identity)) channel.lostBy.add(identity);
      const isCurrent =
        snapshot === undefined
          ? (stored?.get(point) ?? 0) >= (channel.saved.get(identity) ?? 0)
          : (snapshot.get(channel) ?? channel.updates) === channel.updates;
      return !isCurrent && channel.status === "open";
    });
  }
}
