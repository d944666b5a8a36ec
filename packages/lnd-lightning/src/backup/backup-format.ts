import type { Channel, Ledger } from "@leaderlab/ledger";
import { LndError } from "@leaderlab/lnd-node";
import { readTxid } from "../chain/channel-point.ts";

/** Mirrors: lnd chanbackup.SingleBackupVersion. */
const versions = { STATIC_REMOTE_KEY: 1, ANCHORS: 3, SIMPLE_TAPROOT: 5, TAPROOT: 7 } as const;
/** Where each field of a channel's backup begins. */
const at = {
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
/** A version byte and the number of channels. */
const multiHeaderBytes = 5;

/** Mirrors: lnd chanbackup.Single. Deviates: it has no addresses, and ends before the keys. */
export function writeSingle(channel: Channel, identity: string, { chain }: Ledger): Buffer {
  const { point, funder, capacity } = channel.terms;
  const bytes = Buffer.alloc(at.end);
  bytes[0] = versions[channel.commitment];
  bytes.writeUInt16BE(at.end - at.isFunder, at.length);
  bytes[at.isFunder] = Number(funder === identity);
  bytes.set(readTxid(chain.blockAt(0)?.hash ?? ""), at.chain);
  bytes.set(readTxid(point.txid), at.txid);
  bytes.writeUInt16BE(point.index, at.index);
  bytes.writeBigUInt64BE(BigInt(channel.confirmedId), at.id);
  bytes.write(channel.peerOf(identity), at.peer, "hex");
  bytes.writeBigUInt64BE(capacity, at.capacity);
  return bytes;
}

/** Mirrors: lnd chanbackup.Multi. */
export function writeMulti(singles: readonly Buffer[]): Buffer {
  const header = Buffer.alloc(multiHeaderBytes);
  header.writeUInt32BE(singles.length, 1);
  return Buffer.concat([header, ...singles]);
}

/** The channel points in a backup. Throws LndError for one of the other kind. */
export function readPoints(bytes: Buffer, kind: "single" | "multi"): readonly string[] {
  // Earlier versions exported an empty list for a single channel, too.
  if (bytes.equals(writeMulti([]))) return [];
  const invalid = new LndError("refusedValue", "unexpected EOF");
  if ((bytes[0] === 0) !== (kind === "multi")) throw invalid;
  const points: string[] = [];
  let rest = bytes.subarray(kind === "multi" ? multiHeaderBytes : 0);
  while (rest.length > 0) {
    if (rest.length < at.end) throw invalid;
    const txid = Buffer.from(rest.subarray(at.txid, at.index)).reverse().toString("hex");
    points.push(`${txid}:${rest.readUInt16BE(at.index)}`);
    rest = rest.subarray(at.isFunder + rest.readUInt16BE(at.length));
  }
  return points;
}
