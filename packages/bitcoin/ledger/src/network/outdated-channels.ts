import { pointText } from "../chain/transaction.ts";
import type { Channel } from "../channels/channel.ts";
import type { LedgerNode } from "./ledger-node.ts";

/**
 * Returns the open channels for which a starting node's database has a stale state. Also marks
 * channels that are missing from it as lost.
 */
export function findOutdatedChannels(
  { identity, stored }: LedgerNode,
  channels: readonly Channel[],
): readonly Channel[] {
  return channels.filter((channel) => {
    // A node deletes a closed channel from its database, although it may still have to sweep it.
    if (channel.status === "closed") return false;
    const point = pointText(channel.terms.point);
    if (stored?.has(point) === false && channel.saved.has(identity))
      channel.edit(channel.lostBy).add(identity);
    const isCurrent = (stored?.get(point) ?? 0) >= (channel.saved.get(identity) ?? 0);
    return !isCurrent && channel.status === "open";
  });
}
