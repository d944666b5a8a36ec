import type { ChannelPolicy, CustomRecords } from "@leaderlab/ledger";
import { LndError } from "@leaderlab/lnd-node";
import { bigSize } from "../encoding/big-size.ts";

/** TLV types below this are reserved for the protocol. */
export const minCustomType = 65_536;

/** lnd's experimental accountability record, set to "not accountable". Every HTLC carries it. */
export const accountableRecord = { "106823": "00" } as const;

/** The TLV type that carries the preimage of a keysend payment. */
export const keysendType = "5482373484";

/** The TLV type that carries the inbound fee in a channel update. */
const inboundFeeType = "55555";

/** Converts custom records to the map in RPC messages. */
export function toRpcRecords(records: CustomRecords): Record<string, Buffer> {
  return Object.fromEntries(
    Object.entries(records).map(([type, hex]) => [type, Buffer.from(hex, "hex")]),
  );
}

/** Converts custom records from an RPC message. Throws the named `LndError` for a reserved type. */
export function readRecords(
  records: Readonly<Record<string, Buffer>>,
  error: "customRecordType" | "firstHopRecordType" | "interceptorRecordType",
): CustomRecords {
  if (Object.keys(records).some((type) => BigInt(type) < minCustomType)) {
    throw new LndError(error, minCustomType);
  }
  return Object.fromEntries(
    Object.entries(records).map(([type, value]) => [type, value.toString("hex")]),
  );
}

/** Encodes custom records as a TLV stream. Mirrors: BOLT 1, lnd's custom_channel_data. */
export function encodeRecords(records: CustomRecords): Buffer {
  const sorted = Object.entries(records).sort(([a], [b]) => Number(BigInt(a) - BigInt(b)));
  return Buffer.concat(
    sorted.flatMap(([type, hex]) => {
      const value = Buffer.from(hex, "hex");
      return [bigSize(BigInt(type)), bigSize(BigInt(value.length)), value];
    }),
  );
}

/** Returns the TLV records of a policy's channel update: its inbound fee, if it has one. */
export function toPolicyRecords(policy: ChannelPolicy): CustomRecords {
  const { hasInboundFee, inboundBaseFeeMsat = 0n, inboundFeeRate = 0n } = policy;
  if (!hasInboundFee && inboundBaseFeeMsat === 0n && inboundFeeRate === 0n) return {};
  const toInt32 = (value: bigint) => BigInt.asUintN(32, value).toString(16).padStart(8, "0");
  return { [inboundFeeType]: toInt32(inboundBaseFeeMsat) + toInt32(inboundFeeRate) };
}
