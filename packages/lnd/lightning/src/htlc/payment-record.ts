import type { CustomRecords, WireFailure } from "@leaderlab/ledger";
import type * as lnd from "@leaderlab/proto/lnd";
import type { BlindedPaymentPath } from "../payment-request/payment-request.ts";
import type { AmpShare } from "./amp.ts";

/** The status of a payment. */
export type PaymentStatus = "IN_FLIGHT" | "SUCCEEDED" | "FAILED";

/** Why a payment has failed. */
export type FailureReason = lnd.PaymentFailureReason;

/** One hop of a route: its channel, and the onion payload for the node at its far end. */
export interface PaymentHop {
  readonly chanId: string;
  readonly pubKey: string;
  /** The amount that the node forwards, or receives if it is the payee. 0 inside a blinded path. */
  readonly forwardMsat: string;
  readonly expiry: number;
  readonly records?: CustomRecords | undefined;
  /** The payment address of the MPP record. */
  readonly paymentAddr?: string | undefined;
  /** The total of all parts. Set with an MPP record, and on the last hop of a blinded path. */
  readonly totalMsat?: string | undefined;
  readonly amp?: AmpShare | undefined;
  /** Set on the first hop of a blinded path. */
  readonly blindingPoint?: string | undefined;
  /** Set on every hop of a blinded path. */
  readonly encryptedData?: string | undefined;
}

/** A stored route. It has at least one hop. */
export interface PaymentRoute {
  /** The source node's public key, in hex. Default: the payer. */
  readonly source?: string;
  readonly hops: readonly PaymentHop[];
  readonly totalMsat: string;
  readonly totalTimeLock: number;
}

/** Why an attempt failed. `sourceIndex` is the reporting node: 0 is the payer, 1 the first hop. */
export interface AttemptFailure {
  readonly code: WireFailure;
  readonly sourceIndex: number;
  readonly height: number;
  /** The policy of the channel that rejected the HTLC. */
  readonly update?:
    | Omit<lnd.ChannelUpdateInput, "signature" | "chain_hash" | "extra_opaque_data">
    | undefined;
  /** The TLV records of `update`. */
  readonly updateRecords?: CustomRecords | undefined;
}

/** One attempt to send a payment, or a part of it, over a route. */
export interface PaymentAttempt {
  readonly id: number;
  readonly route: PaymentRoute;
  /** The HTLC's hash. It equals the payment's hash, except with AMP. */
  readonly hash: string;
  readonly preimage?: string;
  readonly failure?: AttemptFailure | undefined;
  readonly status: PaymentStatus;
  readonly startUnixMs: number;
  /** When the attempt was resolved, or 0 while it is in flight. */
  readonly endUnixMs: number;
}

/** A stored payment. Bytes are hex strings, and amounts are decimal strings in millisatoshis. */
export interface PaymentRecord {
  /** The payment index, counting from 1 in order of creation. */
  readonly index: number;
  /** The payment hash, or the set id for AMP. */
  readonly hash: string;
  readonly destination: string;
  readonly paymentAddr: string;
  readonly valueMsat: string;
  readonly paymentRequest: string;
  readonly finalCltvDelta: number;
  readonly createdUnixMs: number;
  readonly status: PaymentStatus;
  /**
   * Once this is set, no new attempts start. The payment fails when its last attempt has failed.
   */
  readonly failureReason: FailureReason;
  /** Empty until an attempt has succeeded. */
  readonly preimage: string;
  /** The attempts, oldest first. */
  readonly attempts: readonly PaymentAttempt[];
  /** Custom records for the payee. */
  readonly records?: CustomRecords;
  readonly firstHopRecords: CustomRecords;
  readonly limits?: PaymentLimits;
  /** The root seed from which an AMP payment's preimages are derived. */
  readonly ampRoot?: string;
  /** Whether a client supplies the routes, with SendToRouteV2. */
  readonly isManual?: boolean;
}

/** A payer's restrictions on a route. */
export interface RouteLimits {
  readonly feeMsat: string;
  /** The channels allowed for the first hop. Empty allows any. */
  readonly firstChannels?: readonly string[];
  /** The node that must come just before the payee. Empty allows any. */
  readonly lastHop?: string;
  /** The maximum total time lock, in blocks. */
  readonly cltvLimit?: number;
  readonly timePreference?: number;
  readonly hints?: readonly lnd.RouteHint[];
  /**
   * The payee's blinded paths. If there are any, the route ends in one of them instead of at the
   * payee's public key.
   */
  readonly blindedPaths?: readonly BlindedPaymentPath[];
}

/** A payer's restrictions on a payment as a whole. */
export interface PaymentLimits extends RouteLimits {
  /** The maximum number of parts. Default 1. */
  readonly maxParts?: number;
  /** The maximum amount of a part. "0" means no limit. */
  readonly maxPartMsat?: string;
  /** The payment timeout, after which no new attempt starts. */
  readonly timeoutMs?: number;
  /** Whether the client's `dest_features` rule out every route. */
  readonly isUnroutable?: boolean;
  /** Whether the graph must confirm that the payee accepts a payment address. */
  readonly needsKnownFeatures?: boolean;
}

/**
 * A payment that has not started yet. An AMP payment gets its hash and root seed when it starts.
 */
export type NewPayment = Omit<
  PaymentRecord,
  "index" | "status" | "failureReason" | "preimage" | "attempts"
> & {
  readonly isAmp?: boolean;
};

/** Returns a route's final hop. */
export function getLastHop({ hops }: PaymentRoute): PaymentHop {
  return hops.at(-1) as PaymentHop;
}

/** Returns a copy of a route with extra fields in its final hop. */
export function withPayload(route: PaymentRoute, payload: Partial<PaymentHop>): PaymentRoute {
  return { ...route, hops: route.hops.with(-1, { ...getLastHop(route), ...payload }) };
}

/** Returns a route's total fee. */
export function routeFeeMsat(route: PaymentRoute): bigint {
  return BigInt(route.totalMsat) - BigInt(getLastHop(route).forwardMsat);
}

/** Returns the amount of the HTLC that arrives at a hop. */
export function incomingMsat(route: PaymentRoute, index: number): bigint {
  return BigInt(route.hops[index - 1]?.forwardMsat ?? route.totalMsat);
}
