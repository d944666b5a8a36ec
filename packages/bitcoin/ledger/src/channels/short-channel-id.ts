import type { Chain } from "../chain/chain.ts";
import type { Outpoint } from "../chain/transaction.ts";

/**
 * Computes the ID of a channel whose funding confirmed at `height`. Mirrors: BOLT 7,
 * short_channel_id.
 */
export function shortChannelId(chain: Chain, { txid, index }: Outpoint, height: number): string {
  const transactions = chain.blockAt(height)?.transactions ?? [];
  const txIndex = transactions.findIndex((transaction) => transaction.txid === txid);
  return String((BigInt(height) << 40n) | (BigInt(Math.max(0, txIndex)) << 16n) | BigInt(index));
}
