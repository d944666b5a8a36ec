import type { FallbackAddress } from "../chain/fallback-address.ts";

/** One hop to a node that is not announced. */
export interface HopHint {
  /** A compressed public key, 33 bytes. */
  readonly nodeId: Buffer;
  readonly channelId: bigint;
  readonly feeBaseMsat: number;
  readonly feeProportionalMillionths: number;
  readonly cltvExpiryDelta: number;
}

/** A path to a payee that does not reveal it, with the summed policies of its hops. Bytes are hexadecimal digits. */
export interface BlindedPaymentPath {
  readonly baseFeeMsat: number;
  /** Millionths of the amount. */
  readonly feeRate: number;
  /** Including the payee's own. */
  readonly cltvDelta: number;
  readonly minHtlcMsat: string;
  readonly maxHtlcMsat: string;
  readonly blindingPoint: string;
  /** Only the first, the introduction node, has its real key. */
  readonly hops: readonly { readonly node: string; readonly data: string }[];
}

/** The content of a payment request (BOLT 11). */
export interface PaymentRequest {
  /** `lnbcrt` without `ln`. */
  readonly networkPrefix: string;
  /** Absent: any amount. */
  readonly amountMsat?: bigint;
  readonly timestampUnix: number;
  readonly paymentHash: Buffer;
  readonly paymentAddr?: Buffer;
  readonly description?: string;
  readonly descriptionHash?: Buffer;
  readonly expirySeconds?: number;
  readonly minFinalCltvDelta?: number;
  readonly fallback?: FallbackAddress;
  readonly routeHints: readonly (readonly HopHint[])[];
  readonly blindedPaths?: readonly BlindedPaymentPath[];
  /** Feature bits, ascending. */
  readonly features: readonly number[];
  /** The payee's public key as a field; missing in lnd's own requests, since the signature reveals it. */
  readonly destination?: Buffer;
}

/** The field types, by the value of their letter. */
export const fieldKinds = {
  p: 1,
  r: 3,
  features: 5,
  x: 6,
  f: 9,
  d: 13,
  s: 16,
  n: 19,
  b: 20,
  h: 23,
  c: 24,
} as const;

/** The size of one hop in a route hint. */
export const hopHintBytes = 51;

/** The longest payment request that lnd accepts, in characters. */
export const maxRequestLength = 7089;

/** The expiry of a request without one. */
export const defaultExpirySeconds = 3600;

/** The last hop's CLTV delta of a request without one. */
export const defaultFinalCltvDelta = 18;
