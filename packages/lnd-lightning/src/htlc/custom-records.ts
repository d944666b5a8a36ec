import type { CustomRecords } from "@leaderlab/ledger";
import { LndError } from "@leaderlab/lnd-node";
import { bigSize } from "../encoding/big-size.ts";

/** Records below this belong to the protocol. */
const leastCustomType = 65_536;

/** lnd's experimental record, which says that no hop is accountable; it comes with each HTLC. */
export const accountableRecord = { "106823": "00" } as const;

/** The record that holds the preimage of a payment without an invoice. */
export const keysendType = "5482373484";

/** As lnd's messages have them. */
export function bytesByType(records: CustomRecords): Record<string, Buffer> {
  return Object.fromEntries(
    Object.entries(records).map(([type, hex]) => [type, Buffer.from(hex, "hex")]),
  );
}

/** The reverse of `bytesByType`. Throws the given LndError for a type that is not custom. */
export function readRecords(
  records: Readonly<Record<string, Buffer>>,
  error: "customRecordType" | "firstHopRecordType" | "interceptorRecordType",
): CustomRecords {
  if (Object.keys(records).some((type) => BigInt(type) < leastCustomType)) {
    throw new LndError(error, leastCustomType);
  }
  return Object.fromEntries(
    Object.entries(records).map(([type, value]) => [type, value.toString("hex")]),
  );
}

/** As one stream of types, lengths and values. Mirrors: BOLT 1, lnd's custom_channel_data. */
export function encodeRecords(records: CustomRecords): Buffer {
  const sorted = Object.entries(records).sort(([one], [other]) =>
    Number(BigInt(one) - BigInt(other)),
  );
  return Buffer.concat(
    sorted.flatMap(([type, hex]) => {
      const value = Buffer.from(hex, "hex");
      return [bigSize(BigInt(type)), bigSize(BigInt(value.length)), value];
    }),
  );
}
