import type { FallbackAddress } from "../chain/fallback-address.ts";

/** One hop of a route hint, which leads to a node without public channels. */
export interface HopHint {
  /** A compressed public key, 33 bytes. */
  readonly nodeId: Buffer;
  readonly channelId: bigint;
  readonly feeBaseMsat: number;
  readonly feeProportionalMillionths: number;
  readonly cltvExpiryDelta: number;
}

/** A path that hides the payee, with the aggregated policy of its hops. Bytes are hex strings. */
export interface BlindedPaymentPath {
  readonly baseFeeMsat: number;
  /** The fee rate in parts per million. */
  readonly feeRate: number;
  /** The total CLTV delta, including the payee's. */
  readonly cltvDelta: number;
  readonly minHtlcMsat: string;
  readonly maxHtlcMsat: string;
  readonly blindingPoint: string;
  /** Only the first hop, the introduction node, has its real public key. */
  readonly hops: readonly { readonly node: string; readonly data: string }[];
}

/** The content of a payment request (BOLT 11). */
export interface PaymentRequest {
  /** The prefix after `ln`, such as `bcrt`. */
  readonly networkPrefix: string;
  /** The amount. If it is absent, the payer chooses one. */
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
  /**
   * The payee's public key. lnd omits this field, because the key can be recovered from the
   * signature.
   */
  readonly destination?: Buffer;
}

/** The tagged field types, keyed by their bech32 letter. */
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

/** The expiry if a request specifies none. */
export const defaultExpirySeconds = 3600;

/** The final CLTV delta if a request specifies none. */
export const defaultFinalCltvDelta = 24;
