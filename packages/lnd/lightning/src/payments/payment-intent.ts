import type { Clock } from "@leaderlab/clock";
import { type ChannelSettings, hasChange, LndError, type LndRelease } from "@leaderlab/lnd-node";
import type { routerrpc } from "@leaderlab/proto/lnd";
import type { NetworkParams } from "../chain/network-params.ts";
import {
  checkAgainstLimits,
  checkRouteLimits,
  defaultTimeoutSeconds,
  hasFeature,
  maxCltvExpiry,
  missingFeature,
  partLimits,
  readPaymentAddr,
  readVertex,
  requiresUnknownFeature,
} from "../htlc/check-limits.ts";
import { accountableRecord, keysendType, readRecords } from "../htlc/custom-records.ts";
import type { NewPayment, PaymentLimits } from "../htlc/payment-record.ts";
import { defaultCltvDelta, readAmountMsat } from "../invoices/invoice-terms.ts";
import {
  type DecodedRequest,
  decodePaymentRequest,
} from "../payment-request/decode-payment-request.ts";
import { checkRouteHints, describeRouteHints } from "../payment-request/route-hints.ts";

/** The node that sends a payment. */
export interface Payer {
  /** The node's public key in hex. */
  readonly identity: string;
  readonly network: NetworkParams;
  readonly clock: Pick<Clock, "unixNow">;
  readonly release: LndRelease;
  /** Default: the defaults of lnd's flags. */
  readonly channelSettings?: ChannelSettings;
}

/**
 * Builds the payment that a SendPaymentV2 request describes. Throws an `LndError` if it is invalid.
 * Mirrors: lnd routerrpc extractIntentFromSendRequest, including the order of checks.
 */
export function readIntent(request: routerrpc.SendPaymentRequest, payer: Payer): NewPayment {
  const limitsShards = hasChange(payer.release, "shardLimits");
  const rules = {
    limitsShards,
    maxExpiry: payer.channelSettings?.maxTimeLockDelta ?? maxCltvExpiry,
  };
  checkRouteLimits(request, rules);
  const feeMsat = String(readAmountMsat(request.fee_limit_sat, request.fee_limit_msat));
  const records = readRecords(request.dest_custom_records, "customRecordType");
  if (limitsShards && keysendType in records && request.max_shard_size_msat !== "0")
    throw new LndError("keysendInParts");
  const firstHopRecords = readRecords(request.first_hop_custom_records, "firstHopRecordType");
  const hints = checkRouteHints(request.route_hints);
  const amountMsat = readAmountMsat(request.amt, request.amt_msat);
  const payment =
    request.payment_request === ""
      ? directIntent(request, amountMsat, payer)
      : requestIntent(request, amountMsat, payer);
  checkAgainstLimits(request, payment, rules);
  if (!request.allow_self_payment && payment.destination === payer.identity) {
    throw new LndError("selfPayment");
  }
  return {
    ...payment,
    createdUnixMs: payer.clock.unixNow(),
    firstHopRecords: { ...accountableRecord, ...firstHopRecords },
    records,
    limits: {
      feeMsat,
      firstChannels: request.outgoing_chan_ids,
      lastHop: request.last_hop_pubkey.toString("hex"),
      cltvLimit: request.cltv_limit || rules.maxExpiry,
      timePreference: request.time_pref,
      maxParts: request.max_parts || partLimits.default,
      maxPartMsat: request.max_shard_size_msat,
      // A negative timeout means none.
      ...(request.timeout_seconds >= 0 && {
        timeoutMs: (request.timeout_seconds || defaultTimeoutSeconds) * 1000,
      }),
      ...payment.limits,
      hints: [...hints, ...(payment.limits.hints ?? [])],
    },
  };
}

interface Intent extends Omit<NewPayment, "createdUnixMs" | "firstHopRecords" | "limits"> {
  /** The limits that follow from the payee's invoice or features. */
  readonly limits: Partial<PaymentLimits>;
}

function requestIntent(
  request: routerrpc.SendPaymentRequest,
  amountMsat: bigint,
  { network, clock, release }: Payer,
): Intent {
  if (request.dest.length > 0) throw new LndError("destAndRequest");
  if (request.payment_hash.length > 0) throw new LndError("hashAndRequest");
  if (request.final_cltv_delta !== 0) throw new LndError("cltvAndRequest");
  const { name, requestPrefix: prefix } = network;
  const decoded = decodePaymentRequest(request.payment_request, { name, prefix }, release);
  checkExpiry(decoded, clock.unixNow());
  const { features, paymentAddr = Buffer.alloc(0), blindedPaths = [] } = decoded;
  if (
    paymentAddr.length === 0 &&
    blindedPaths.length === 0 &&
    hasChange(release, "paymentAddressRequired")
  )
    throw new LndError("requestWithoutAddress");
  if (decoded.amountMsat === undefined && amountMsat === 0n) {
    throw new LndError("zeroAmountUnspecified");
  }
  if (decoded.amountMsat !== undefined && amountMsat !== 0n) throw new LndError("amountSpecified");
  const isAmp = features.includes(30) || features.includes(31);
  if (isAmp && !request.amp && hasChange(release, "ampFlag")) throw new LndError("ampFlagMissing");
  const supportsMpp = isAmp || features.includes(16) || features.includes(17);
  return {
    hash: decoded.paymentHash.toString("hex"),
    destination: decoded.destination.toString("hex"),
    paymentAddr: (isAmp && readPaymentAddr(request.payment_addr)) || paymentAddr.toString("hex"),
    valueMsat: String(decoded.amountMsat ?? amountMsat),
    paymentRequest: request.payment_request,
    finalCltvDelta: decoded.minFinalCltvDelta,
    isAmp,
    limits: {
      hints: describeRouteHints(decoded.routeHints),
      blindedPaths,
      ...(!supportsMpp && { maxParts: 1 }),
    },
  };
}

function directIntent(
  request: routerrpc.SendPaymentRequest,
  amountMsat: bigint,
  { channelSettings }: Payer,
): Intent {
  const defaultDelta = channelSettings?.policy.timeLockDelta ?? defaultCltvDelta;
  const { amp: isAmp, dest_features: features, payment_hash: hash } = request;
  const destination = readVertex(request.dest);
  if (amountMsat === 0n) throw new LndError("amountUnspecified");
  const missingBit = missingFeature(features);
  if (missingBit !== undefined) throw new LndError("featureMissing", missingBit);
  const lacksFeature = (name: "AMP" | "PAYMENT_ADDR") =>
    features.length > 0 && !hasFeature(features, name);
  if (isAmp && lacksFeature("AMP")) throw new LndError("ampUnsupported");
  if (!isAmp && hash.length !== 32) throw new LndError("hashLength", hash.length);
  const paymentAddr = readPaymentAddr(request.payment_addr);
  const supportsMpp =
    isAmp || (paymentAddr !== "" && (hasFeature(features, "MPP") || hasFeature(features, "AMP")));
  return {
    hash: hash.toString("hex"),
    destination,
    paymentAddr,
    isAmp,
    limits: {
      needsKnownFeatures: paymentAddr !== "" && !isAmp && features.length === 0,
      isUnroutable:
        requiresUnknownFeature(features) || (paymentAddr !== "" && lacksFeature("PAYMENT_ADDR")),
      ...(!supportsMpp && { maxParts: 1 }),
    },
    valueMsat: String(amountMsat),
    paymentRequest: "",
    // lnd truncates this to 16 bits.
    finalCltvDelta:
      request.final_cltv_delta === 0 ? defaultDelta : request.final_cltv_delta & 0xffff,
  };
}

function checkExpiry(request: DecodedRequest, nowUnixMs: number): void {
  const expiresAtMs = (request.timestampUnix + request.expirySeconds) * 1000;
  if (nowUnixMs <= expiresAtMs) return;
  const [day = "", time = ""] = new Date(expiresAtMs).toISOString().split("T");
  throw new LndError("requestExpired", `${day} ${time.slice(0, 8)} +0000 UTC`);
}
