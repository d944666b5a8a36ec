import type { Channel, Ledger, Outpoint } from "@leaderlab/ledger";
import { LndError, readHex } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";

/** Converts a hex txid to bytes in wire order, which is the reverse of the hex form. */
export function txidToBytes(txid: string): Buffer {
  return Buffer.from(txid, "hex").reverse();
}

/** The inverse of `txidToBytes`. Throws an `LndError` unless there are 32 bytes. */
export function formatTxid(bytes: Uint8Array): string {
  if (bytes.length !== 32) throw new LndError("hashLength", bytes.length);
  return Buffer.from(bytes).reverse().toString("hex");
}

/** Normalizes a hex txid. Throws an `LndError`. Mirrors: btcd chainhash.NewHashFromStr. */
export function parseTxid(text: string): string {
  if (text.length > 64) throw new LndError("hashStringTooLong");
  return readHex(text.padStart(64, "0")).toString("hex");
}

/** Formats a request's channel point as `TXID:INDEX`. Throws an `LndError` for an invalid txid. */
export function formatChannelPoint(point: lnd.ChannelPoint): string {
  const { funding_txid_bytes: bytes, funding_txid_str: text, output_index } = point;
  const txid = text === undefined ? formatTxid(bytes ?? new Uint8Array()) : parseTxid(text);
  return `${txid}:${output_index}`;
}

/** Converts an outpoint to its RPC message, which has the txid both as bytes and in hex. */
export function describeOutpoint({ txid, index }: Outpoint): lnd.OutPointInput {
  return { txid_bytes: txidToBytes(txid), txid_str: txid, output_index: index };
}

/** Returns a node's channel with this channel point, unless it is closed or abandoned. */
export function findChannel(
  ledger: Ledger | undefined,
  identity: string,
  point: string,
): Channel | undefined {
  const channel = ledger?.channelAt(point);
  const isNodeChannel =
    channel?.has(identity) && channel.status !== "closed" && !channel.abandonedAt.has(identity);
  return isNodeChannel ? channel : undefined;
}

/** Like `findChannel`, but throws an `LndError` if there is none. */
export function requireChannel(
  ledger: Ledger | undefined,
  identity: string,
  point: string,
): Channel {
  const channel = findChannel(ledger, identity, point);
  if (channel === undefined) throw new LndError("channelNotFound");
  return channel;
}

/** Describes an unconfirmed transaction for the open and close streams. */
export function pendingUpdate({ txid, index }: Outpoint): lnd.PendingUpdateInput {
  return { txid: txidToBytes(txid), output_index: index };
}
