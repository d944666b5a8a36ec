import type * as lnd from "@leaderlab/proto/lnd";
import { genesisHash } from "../chain/chain-tip.ts";
import { describeShare } from "../htlc/amp.ts";
import { encodeRecords, toRpcRecords } from "../htlc/custom-records.ts";
import {
  type AttemptFailure,
  getLastHop,
  incomingMsat,
  type PaymentAttempt,
  type PaymentHop,
  type PaymentRecord,
  type PaymentRoute,
  routeFeeMsat,
} from "../htlc/payment-record.ts";

const noPreimage = "00".repeat(32);

/** The node that reports a route. */
export interface RouteViewer {
  /** Its public key in hex. A route starts there unless it names another source. */
  readonly identity: string;
  /** Returns the capacity to report for a hop's channel, or undefined to report the HTLC's amount. */
  getCapacity(channelId: string): bigint | undefined;
}

/** Converts a payment to its RPC message. Mirrors: lnd routerrpc MarshallPayment. */
export function describePayment(payment: PaymentRecord, viewer?: RouteViewer): lnd.PaymentInput {
  const feeMsat = payment.attempts
    .filter(({ status }) => status === "SUCCEEDED")
    .reduce((sum, { route }) => sum + routeFeeMsat(route), 0n);
  return {
    payment_hash: payment.hash,
    value: toSat(payment.valueMsat),
    creation_date: Math.floor(payment.createdUnixMs / 1000),
    fee: toSat(feeMsat),
    fee_sat: toSat(feeMsat),
    fee_msat: String(feeMsat),
    payment_preimage: payment.preimage === "" ? noPreimage : payment.preimage,
    value_sat: toSat(payment.valueMsat),
    value_msat: String(BigInt.asIntN(64, BigInt(payment.valueMsat))),
    payment_request: payment.paymentRequest,
    status: payment.status,
    creation_time_ns: nanoseconds(payment.createdUnixMs),
    htlcs: payment.attempts.map((attempt) => describeAttempt(attempt, viewer)),
    payment_index: payment.index,
    failure_reason: payment.failureReason,
    first_hop_custom_records: toRpcRecords(payment.firstHopRecords),
  };
}

/** Removes the hops of a payment's routes, and the fees that lnd computes from them. */
export function withoutHops(payment: lnd.PaymentInput): lnd.PaymentInput {
  const htlcs = payment.htlcs?.map((htlc) => ({
    ...htlc,
    route: { ...htlc.route, hops: [], total_fees: 0, total_fees_msat: 0 },
  }));
  return { ...payment, fee: 0, fee_sat: 0, fee_msat: 0, htlcs };
}

/** Converts a payment attempt to its RPC message. */
export function describeAttempt(
  attempt: PaymentAttempt,
  viewer?: RouteViewer,
): lnd.HTLCAttemptInput {
  const { failure, route } = attempt;
  return {
    attempt_id: attempt.id,
    status: attempt.status,
    attempt_time_ns: nanoseconds(attempt.startUnixMs),
    resolve_time_ns: nanoseconds(attempt.endUnixMs),
    preimage: fromHex(attempt.preimage),
    route: {
      ...describeRoute(route, viewer),
      first_hop_amount_msat: route.totalMsat,
    },
    ...(failure !== undefined && { failure: describeFailure(failure, route) }),
  };
}

function describeFailure(
  { code, sourceIndex, height, update, updateRecords = {} }: AttemptFailure,
  route: PaymentRoute,
): lnd.FailureInput {
  const isAmountFailure = code === "FEE_INSUFFICIENT" || code === "AMOUNT_BELOW_MINIMUM";
  return {
    code,
    failure_source_index: sourceIndex,
    ...(code === "INCORRECT_OR_UNKNOWN_PAYMENT_DETAILS" && { height }),
    ...(isAmountFailure && { htlc_msat: String(incomingMsat(route, sourceIndex)) }),
    ...(code === "FINAL_INCORRECT_HTLC_AMOUNT" && {
      htlc_msat: String(incomingMsat(route, sourceIndex - 1)),
    }),
    // Onions are not simulated, so only the size is right.
    ...(code.startsWith("INVALID_ONION") && { onion_sha_256: Buffer.alloc(32) }),
    ...(code.endsWith("INCORRECT_CLTV_EXPIRY") && {
      cltv_expiry: route.hops[sourceIndex - 2]?.expiry ?? route.totalTimeLock,
    }),
    ...(update && {
      // A lab's channels are on regtest, and their updates are unsigned.
      channel_update: {
        ...update,
        chain_hash: fromHex(genesisHash("regtest")).reverse(),
        signature: Buffer.alloc(64),
        extra_opaque_data: encodeRecords(updateRecords),
      },
    }),
  };
}

/** Converts a route to its RPC message. */
export function describeRoute(route: PaymentRoute, viewer?: RouteViewer): lnd.RouteInput {
  return {
    source_pub_key: route.source ?? viewer?.identity,
    total_time_lock: route.totalTimeLock,
    total_fees: toSat(routeFeeMsat(route)),
    total_fees_msat: String(routeFeeMsat(route)),
    total_amt: toSat(route.totalMsat),
    total_amt_msat: route.totalMsat,
    hops: route.hops.map((hop, index) =>
      describeHop(hop, incomingMsat(route, index), route, viewer?.getCapacity(hop.chanId)),
    ),
  };
}

function describeHop(
  hop: PaymentHop,
  incoming: bigint,
  route: PaymentRoute,
  capacity: bigint | undefined,
): lnd.HopInput {
  const { forwardMsat, paymentAddr, totalMsat: total_amt_msat } = hop;
  // The first hop of a blinded path reports the fee of the whole path.
  const outgoing = BigInt(forwardMsat) || BigInt(getLastHop(route).forwardMsat);
  const feeMsat = incoming === 0n ? 0n : incoming - outgoing;
  return {
    chan_id: hop.chanId,
    chan_capacity: String(capacity ?? toSat(incoming)),
    amt_to_forward: toSat(forwardMsat),
    amt_to_forward_msat: forwardMsat,
    fee: toSat(feeMsat),
    fee_msat: String(feeMsat),
    expiry: hop.expiry,
    pub_key: hop.pubKey,
    tlv_payload: true,
    custom_records: toRpcRecords(hop.records ?? {}),
    ...(paymentAddr === undefined
      ? { total_amt_msat }
      : { mpp_record: { payment_addr: fromHex(paymentAddr), total_amt_msat } }),
    ...(hop.amp && { amp_record: describeShare(hop.amp) }),
    blinding_point: fromHex(hop.blindingPoint),
    encrypted_data: fromHex(hop.encryptedData),
  };
}

function fromHex(hex = ""): Buffer {
  return Buffer.from(hex, "hex");
}

function toSat(msat: string | bigint): string {
  // A negative fee in a client's route wraps around, because lnd's amounts are unsigned.
  return String(BigInt.asUintN(64, BigInt(msat)) / 1000n);
}

function nanoseconds(unixMs: number): string {
  return String(BigInt(Math.floor(unixMs)) * 1_000_000n);
}
