import type { Channel, Ledger, Outpoint } from "@leaderlab/ledger";
import { LndError, readHex } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";

/** The bytes of a transaction's id, in the order in which they are hashed. */
export function readTxid(txid: string): Buffer {
  return Buffer.from(txid, "hex").reverse();
}

/** The text of a channel's point in a request. Throws LndError for an invalid id. */
export function pointTextOf(point: lnd.ChannelPoint): string {
  const { funding_txid_bytes: bytes, funding_txid_str: text, output_index } = point;
  const txid =
    text === undefined ? Buffer.from(bytes ?? []).reverse() : readHex(text.padStart(64, "0"));
  if (txid.length !== 32) throw new LndError("hashLength", txid.length);
  return `${txid.toString("hex")}:${output_index}`;
}

/** A node's channel at a point, unless it is closed or abandoned. */
export function findChannel(
  ledger: Ledger | undefined,
  identity: string,
  point: string,
): Channel | undefined {
  const channel = ledger?.channelAt(point);
  const isOwn =
    channel?.has(identity) && channel.status !== "closed" && !channel.abandonedAt.has(identity);
  return isOwn ? channel : undefined;
}

/** The same; throws LndError when there is none. */
export function ownChannel(ledger: Ledger | undefined, identity: string, point: string): Channel {
  const channel = findChannel(ledger, identity, point);
  if (channel === undefined) throw new LndError("channelNotFound");
  return channel;
}

/** A transaction that waits for a block, as streams report it. */
export function pendingUpdate({ txid, index }: Outpoint): lnd.PendingUpdateInput {
  return { txid: readTxid(txid), output_index: index };
}
