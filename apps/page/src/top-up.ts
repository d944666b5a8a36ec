import type { ChannelBalances } from "@leaderlab/cluster-core/state";

/** lnd's smallest channel reserve, which is its dust limit, in satoshis. */
const minReserve = 354;
/** What a channel's funder keeps for the fee of one more HTLC, in satoshis. */
const feeBuffer = 1000;

/**
 * Returns how many satoshis `to` must first send to `from`, so that `from` can pay `satoshis` back
 * over a channel between them. A side has to keep 1% of the capacity as its reserve, and the side
 * that did not open the channel starts with nothing.
 */
export function findShortfall(
  channels: readonly ChannelBalances[],
  { from, to, satoshis }: { readonly from: string; readonly to: string; readonly satoshis: number },
): number {
  const shortfalls = channels
    .filter(({ status }) => status === "open")
    .filter((channel) => [from, to].every((name) => channel.from === name || channel.to === name))
    .map((channel) => {
      const reserve = Math.max(minReserve, Math.floor(channel.capacity / 100));
      const available = channel.from === from ? channel.fromBalance - feeBuffer : channel.toBalance;
      return Math.max(0, satoshis + reserve - available);
    });
  return shortfalls.length === 0 ? 0 : Math.min(...shortfalls);
}
