import { describeFeatures, type LndRelease } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { encodeAddress } from "../chain/address.ts";
import type { NetworkParams } from "../chain/network-params.ts";
import { describeBlindedPath } from "./blinded-path-field.ts";
import { decodePaymentRequest } from "./decode-payment-request.ts";
import { describeRouteHints } from "./route-hints.ts";

/**
 * Decodes a payment request to the DecodePayReq response. Throws an `LndError` if it is invalid.
 * Mirrors: lnd rpcserver.go DecodePayReq.
 */
export function describePaymentRequest(
  text: string,
  network: NetworkParams,
  release: LndRelease,
): lnd.PayReqInput {
  const { name, requestPrefix: prefix } = network;
  const request = decodePaymentRequest(text, { name, prefix }, release);
  const amountMsat = request.amountMsat ?? 0n;
  return {
    destination: request.destination.toString("hex"),
    payment_hash: request.paymentHash.toString("hex"),
    num_satoshis: String(amountMsat / 1000n),
    timestamp: request.timestampUnix,
    expiry: request.expirySeconds,
    description: request.description ?? "",
    description_hash: request.descriptionHash?.toString("hex") ?? "",
    fallback_addr: request.fallback === undefined ? "" : encodeAddress(request.fallback, network),
    cltv_expiry: request.minFinalCltvDelta,
    route_hints: describeRouteHints(request.routeHints),
    payment_addr: request.paymentAddr ?? Buffer.alloc(32),
    blinded_paths: request.blindedPaths?.map(describeBlindedPath),
    // lnd's amounts are unsigned, but this field is signed, so 2^63 msat or more is negative.
    num_msat: String(BigInt.asIntN(64, amountMsat)),
    features: describeFeatures(request.features),
  };
}
