/** Converts blinded paths to and from payment request fields (bLIP 39) and RPC messages. */

import { LndError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { bigSize } from "../encoding/big-size.ts";
import { parsePublicKey } from "../encoding/parse-public-key.ts";
import type { BlindedPaymentPath } from "./payment-request.ts";

const fromHex = (hex: string) => Buffer.from(hex, "hex");

/** Encodes a blinded path as a payment request field, with an empty feature vector. */
export function encodeBlindedPath(path: BlindedPaymentPath): Buffer {
  const policy = Buffer.alloc(28);
  policy.writeUInt32BE(path.baseFeeMsat >>> 0, 0);
  policy.writeUInt32BE(path.feeRate >>> 0, 4);
  policy.writeUInt16BE(path.cltvDelta & 0xffff, 8);
  policy.writeBigUInt64BE(BigInt(path.minHtlcMsat), 10);
  policy.writeBigUInt64BE(BigInt(path.maxHtlcMsat), 18);
  const hops = path.hops.flatMap(({ node, data }) => [
    fromHex(node),
    bigSize(BigInt(data.length / 2)),
    fromHex(data),
  ]);
  return Buffer.concat([policy, fromHex(path.blindingPoint), Buffer.of(path.hops.length), ...hops]);
}

/** Decodes a blinded path field, skipping its features. Throws an `LndError` if it is invalid. */
export function decodeBlindedPath(bytes: Buffer): BlindedPaymentPath {
  let offset = 0;
  const take = (length: number) => {
    if (offset + length > bytes.length) throw new LndError("refusedValue", "unexpected EOF");
    offset += length;
    return bytes.subarray(offset - length, offset);
  };
  const policy = take(28);
  take(policy.readUInt16BE(26));
  const blindingPoint = take(33).toString("hex");
  const hops = Array.from({ length: take(1).readUInt8() }, () => {
    const [node, size] = [take(33).toString("hex"), take(1).readUInt8()];
    return { node, data: take(size < 0xfd ? size : take(2).readUInt16BE()).toString("hex") };
  });
  if (hops.length === 0) throw new LndError("emptyBlindedPath");
  return {
    baseFeeMsat: policy.readUInt32BE(0),
    feeRate: policy.readUInt32BE(4),
    cltvDelta: policy.readUInt16BE(8),
    minHtlcMsat: String(policy.readBigUInt64BE(10)),
    maxHtlcMsat: String(policy.readBigUInt64BE(18)),
    blindingPoint,
    hops,
  };
}

/** Converts a blinded path to its RPC message. */
export function describeBlindedPath(path: BlindedPaymentPath): lnd.BlindedPaymentPathInput {
  return {
    blinded_path: {
      introduction_node: fromHex(path.hops[0]?.node ?? ""),
      blinding_point: fromHex(path.blindingPoint),
      blinded_hops: path.hops.map(({ node, data }) => ({
        blinded_node: fromHex(node),
        encrypted_data: fromHex(data),
      })),
    },
    base_fee_msat: path.baseFeeMsat,
    proportional_fee_rate: path.feeRate,
    total_cltv_delta: path.cltvDelta,
    htlc_min_msat: path.minHtlcMsat,
    htlc_max_msat: path.maxHtlcMsat,
  };
}

/** Reads a blinded path from an RPC message. Throws an `LndError` if it is invalid. */
export function readBlindedPath(message: lnd.BlindedPaymentPath): BlindedPaymentPath {
  const path = message.blinded_path;
  if (!path?.blinded_hops.length) throw new LndError("emptyBlindedPath");
  return {
    baseFeeMsat: Number(message.base_fee_msat),
    feeRate: message.proportional_fee_rate,
    cltvDelta: message.total_cltv_delta & 0xffff,
    minHtlcMsat: message.htlc_min_msat,
    maxHtlcMsat: message.htlc_max_msat,
    blindingPoint: parsePublicKey(path.blinding_point).toString("hex"),
    hops: path.blinded_hops.map((hop, index) => ({
      node: parsePublicKey(index === 0 ? path.introduction_node : hop.blinded_node).toString("hex"),
      data: hop.encrypted_data.toString("hex"),
    })),
  };
}
