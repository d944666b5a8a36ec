import type { Channel, Ledger } from "@leaderlab/ledger";
import { LndError } from "@leaderlab/lnd-node";
import { txidToBytes } from "../chain/channel-point.ts";

/** The backup version for each commitment type. Mirrors: lnd chanbackup.SingleBackupVersion. */
const versions = {
  LEGACY: 0,
  STATIC_REMOTE_KEY: 1,
  ANCHORS: 3,
  SIMPLE_TAPROOT: 5,
  TAPROOT: 7,
} as const;
/** The offset of each field in a single-channel backup. */
const offsets = {
  length: 1,
  isFunder: 3,
  chain: 4,
  txid: 36,
  index: 68,
  id: 70,
  peer: 78,
  capacity: 113,
  end: 121,
} as const;
/** The size of a multi-channel backup's header: a version byte and the number of channels. */
const multiHeaderBytes = 5;

/**
 * Serializes one channel. Mirrors: lnd chanbackup.Single. Deviates: addresses and keys are omitted.
 */
export function writeSingle(channel: Channel, identity: string, { chain }: Ledger): Buffer {
  const { point, funder, capacity } = channel.terms;
  const bytes = Buffer.alloc(offsets.end);
  bytes[0] = versions[channel.commitment];
  bytes.writeUInt16BE(offsets.end - offsets.isFunder, offsets.length);
  bytes[offsets.isFunder] = Number(funder === identity);
  bytes.set(txidToBytes(chain.blockAt(0)?.hash ?? ""), offsets.chain);
  bytes.set(txidToBytes(point.txid), offsets.txid);
  bytes.writeUInt16BE(point.index, offsets.index);
  bytes.writeBigUInt64BE(BigInt(channel.confirmedId), offsets.id);
  bytes.write(channel.peerOf(identity), offsets.peer, "hex");
  bytes.writeBigUInt64BE(capacity, offsets.capacity);
  return bytes;
}

/** Combines single-channel backups. Mirrors: lnd chanbackup.Multi. */
export function writeMulti(singles: readonly Buffer[]): Buffer {
  const header = Buffer.alloc(multiHeaderBytes);
  header.writeUInt32BE(singles.length, 1);
  return Buffer.concat([header, ...singles]);
}

/** Returns the channel points in a backup. Throws an `LndError` if it is not of the given kind. */
export function readChannelPoints(bytes: Buffer, kind: "single" | "multi"): readonly string[] {
  // Earlier leaderlab versions exported an empty multi-channel backup for a single channel too.
  if (bytes.equals(writeMulti([]))) return [];
  const eofError = new LndError("refusedValue", "unexpected EOF");
  if ((bytes[0] === 0) !== (kind === "multi")) throw eofError;
  const points: string[] = [];
  let rest = bytes.subarray(kind === "multi" ? multiHeaderBytes : 0);
  while (rest.length > 0) {
    if (rest.length < offsets.end) throw eofError;
    const txid = Buffer.from(rest.subarray(offsets.txid, offsets.index)).reverse().toString("hex");
    points.push(`${txid}:${rest.readUInt16BE(offsets.index)}`);
    rest = rest.subarray(offsets.isFunder + rest.readUInt16BE(offsets.length));
  }
  return points;
}
