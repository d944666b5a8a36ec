import { LndError, type LndRelease, readHex } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { NetworkParams } from "../../chain/network-params.ts";
import { readAmountMsat } from "../../invoices/invoice-terms.ts";
import { decodePaymentRequest } from "../../payment-request/decode-payment-request.ts";

/** The default fee limit is 100% of a payment up to this amount, and 5% of a larger payment. */
const smallPaymentMsat = 1_000_000n;

/** Returns the payment hash of a legacy request, padded or truncated to 32 bytes as in lnd. */
export function readPaymentHash(request: lnd.SendRequest | lnd.SendToRouteRequest): Buffer {
  const { payment_hash, payment_hash_string: text } = request;
  return Buffer.concat([text === "" ? payment_hash : readHex(text)], 32);
}

/**
 * Converts a legacy request to a SendPaymentV2 request. An invoice overrides the other fields.
 * Mirrors: lnd extractPaymentIntent.
 */
export function toV2Request(
  legacy: lnd.SendRequest,
  { name, requestPrefix: prefix }: NetworkParams,
  release: LndRelease,
): { readonly hash: Buffer; readonly request: lnd.routerrpc.SendPaymentRequestInput } {
  const { payment_request, outgoing_chan_id } = legacy;
  const invoice =
    payment_request === ""
      ? undefined
      : decodePaymentRequest(payment_request, { name, prefix }, release);
  const amountMsat = invoice?.amountMsat ?? readAmountMsat(legacy.amt, legacy.amt_msat);
  const request = {
    ...(invoice === undefined ? readDestination(legacy) : { payment_request }),
    ...(invoice?.amountMsat === undefined && { amt_msat: String(amountMsat) }),
    fee_limit_msat: String(feeLimitMsat(legacy.fee_limit, amountMsat)),
    outgoing_chan_ids: outgoing_chan_id === "0" ? [] : [outgoing_chan_id],
    last_hop_pubkey: legacy.last_hop_pubkey,
    cltv_limit: legacy.cltv_limit,
    dest_custom_records: legacy.dest_custom_records,
    allow_self_payment: legacy.allow_self_payment,
    max_parts: 1,
    no_inflight_updates: true,
  };
  return { hash: invoice?.paymentHash ?? readPaymentHash(legacy), request };
}

function readDestination(legacy: lnd.SendRequest): lnd.routerrpc.SendPaymentRequestInput {
  const { final_cltv_delta, payment_addr, dest_features } = legacy;
  const dest = legacy.dest.length > 0 ? legacy.dest : readHex(legacy.dest_string);
  if (dest.length !== 33) throw new LndError("legacyKeyLength");
  if (![0, 32].includes(payment_addr.length)) throw new LndError("legacyAddressLength");
  return {
    dest,
    payment_hash: readPaymentHash(legacy),
    final_cltv_delta,
    payment_addr,
    dest_features,
  };
}

function feeLimitMsat(limit: lnd.FeeLimit | null, amountMsat: bigint): bigint {
  if (limit?.fixed !== undefined) return BigInt(limit.fixed) * 1000n;
  if (limit?.fixed_msat !== undefined) return BigInt(limit.fixed_msat);
  const percent = limit?.percent ?? (amountMsat <= smallPaymentMsat ? 100 : 5);
  return (amountMsat * BigInt(percent)) / 100n;
}

/** Returns a payment's failure reason without its prefix, such as `NO_ROUTE`. */
function shortReason({ failure_reason }: lnd.PaymentInput): string {
  return String(failure_reason).replace("FAILURE_REASON_", "");
}

/** Converts a finished payment to a legacy response. */
export function paymentResponse(payment: lnd.PaymentInput): lnd.SendResponseInput {
  const settled = payment.htlcs?.find(({ status }) => status === "SUCCEEDED");
  return settled ? attemptResponse(settled) : { payment_error: shortReason(payment).toLowerCase() };
}

/**
 * Converts a finished attempt to a legacy response. A failure is formatted like
 * `UnknownNextPeer@1`, where the number is the hop that reported it.
 */
export function attemptResponse({
  failure,
  preimage,
  route,
}: lnd.HTLCAttemptInput): lnd.SendResponseInput {
  if (!failure) return { payment_preimage: preimage, payment_route: route };
  const { code = "", height = 0, failure_source_index: source = 0 } = failure;
  const name = code.toLowerCase().replace(/(?:^|_)(.)/g, (_, first) => first.toUpperCase());
  const details =
    code === "INCORRECT_OR_UNKNOWN_PAYMENT_DETAILS"
      ? `(amt=${route?.hops?.at(-1)?.amt_to_forward_msat} mSAT, height=${height})`
      : "";
  return { payment_error: `${name}${details}@${source}` };
}

/** Converts a payment update to a message for the Router's legacy streams. */
export function toPaymentStatus(payment: lnd.PaymentInput): lnd.routerrpc.PaymentStatusInput {
  const { status, htlcs, payment_preimage = "" } = payment;
  const failed = `FAILED_${shortReason(payment).replace("CANCELED", "ERROR")}`;
  const state = (status === "FAILED" ? failed : status) as lnd.routerrpc.PaymentState;
  return { state, htlcs, preimage: Buffer.from(payment_preimage, "hex") };
}
