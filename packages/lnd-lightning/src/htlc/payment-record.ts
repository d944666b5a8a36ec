import type { CustomRecords, WireFailure } from "@leaderlab/ledger";
import type * as lnd from "@leaderlab/proto/lnd";
import type { BlindedPaymentPath } from "../payment-request/payment-request.ts";
import type { AmpShare } from "./amp.ts";

/** The status of a payment. */
export type PaymentStatus = "IN_FLIGHT" | "SUCCEEDED" | "FAILED";

/** Why a payment has failed. */
export type FailureReason = lnd.PaymentFailureReason;

/** One channel of a route, and what the node at its end reads in the onion. */
export interface PaymentHop {
  readonly chanId: string;
  readonly pubKey: string;
  /** What the node forwards, or keeps when it is the payee; 0 inside a blinded path. */
  readonly forwardMsat: string;
  readonly expiry: number;
  readonly records?: CustomRecords | undefined;
  /** The payment address of the MPP record. */
  readonly paymentAddr?: string | undefined;
  /** The sum of all parts: with an MPP record, and at the end of a blinded path. */
  readonly totalMsat?: string | undefined;
  readonly amp?: AmpShare | undefined;
  /** At the first hop of a blinded path. */
  readonly blindingPoint?: string | undefined;
  /** At each hop of a blinded path. */
  readonly encryptedData?: string | undefined;
}

/** A route as it is stored; it has at least one hop. */
export interface PaymentRoute {
  readonly hops: readonly PaymentHop[];
  readonly totalMsat: string;
  readonly totalTimeLock: number;
}

/** Why an attempt failed, and where: 0 is the payer, 1 the first node after it. */
export interface AttemptFailure {
  readonly code: WireFailure;
  readonly sourceIndex: number;
  readonly height: number;
  /** The policy of the channel that refused it. */
  readonly update?: Omit<lnd.ChannelUpdateInput, "signature" | "chain_hash"> | undefined;
}

/** One try to send a payment, or a part of it, over a route. */
export interface PaymentAttempt {
  readonly id: number;
  readonly route: PaymentRoute;
  /** That of the payment, except for AMP. */
  readonly hash: string;
  readonly preimage?: string;
  readonly failure?: AttemptFailure | undefined;
  readonly status: PaymentStatus;
  readonly startUnixMs: number;
  /** 0: in flight. */
  readonly endUnixMs: number;
}

/** A stored payment. Bytes are hexadecimal digits, amounts are decimal, in millisatoshis. */
export interface PaymentRecord {
  /** From 1 on, in the order in which they began. */
  readonly index: number;
  /** For AMP, the set id. */
  readonly hash: string;
  readonly destination: string;
  readonly paymentAddr: string;
  readonly valueMsat: string;
  readonly paymentRequest: string;
  readonly finalCltvDelta: number;
  readonly createdUnixMs: number;
  readonly status: PaymentStatus;
  /** Once it is set no more attempts begin; the payment fails when the last one has. */
  readonly failureReason: FailureReason;
  /** Empty until an attempt has succeeded. */
  readonly preimage: string;
  /** The oldest first. */
  readonly attempts: readonly PaymentAttempt[];
  /** For the payee. */
  readonly records?: CustomRecords;
  readonly firstHopRecords: CustomRecords;
  readonly limits?: PaymentLimits;
  /** The secret from which the parts of an AMP payment get their preimages. */
  readonly ampRoot?: string;
  /** Whether a client sends its attempts, with SendToRouteV2. */
  readonly isManual?: boolean;
}

/** What a payer asks of a route. */
export interface RouteLimits {
  readonly feeMsat: string;
  /** The first channel is one of these; empty: any. */
  readonly firstChannels?: readonly string[];
  /** The last node before the payee; empty: any. */
  readonly lastHop?: string;
  /** The longest time lock, in blocks. */
  readonly cltvLimit?: number;
  readonly timePreference?: number;
  readonly hints?: readonly lnd.RouteHint[];
  /** When there are any, they replace the payee. */
  readonly blindedPaths?: readonly BlindedPaymentPath[];
}

/** What a payer asks of all attempts together. */
export interface PaymentLimits extends RouteLimits {
  /** Default: it is not split when no route is found. */
  readonly maxParts?: number;
  /** 0: any size. */
  readonly maxPartMsat?: string;
  /** After this time no attempt begins. */
  readonly timeoutMs?: number;
  /** Whether the payee's features, as the client gave them, rule out every route. */
  readonly isUnroutable?: boolean;
}

/** A payment before it begins. An AMP payment gets its hash and its secret then. */
export type NewPayment = Omit<
  PaymentRecord,
  "index" | "status" | "failureReason" | "preimage" | "attempts"
> & {
  readonly isAmp?: boolean;
};

/** The payee's hop. */
export function lastHopOf({ hops }: PaymentRoute): PaymentHop {
  return hops.at(-1) as PaymentHop;
}

/** The route with more for its payee. */
export function withPayload(route: PaymentRoute, payload: Partial<PaymentHop>): PaymentRoute {
  return { ...route, hops: route.hops.with(-1, { ...lastHopOf(route), ...payload }) };
}

/** What all forwarding nodes keep. */
export function routeFeeMsat(route: PaymentRoute): bigint {
  return BigInt(route.totalMsat) - BigInt(lastHopOf(route).forwardMsat);
}

/** The amount of the HTLC that reaches a hop. */
export function incomingMsat(route: PaymentRoute, index: number): bigint {
  return BigInt(route.hops[index - 1]?.forwardMsat ?? route.totalMsat);
}
