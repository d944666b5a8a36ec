import type { Clock, Random } from "@leaderlab/clock";
import type { Ledger } from "@leaderlab/ledger";
import {
  ampInvoiceFeatures,
  blindedInvoiceFeatures,
  invoiceFeatures,
  LndError,
  type NodeKeys,
  signDigest,
} from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import type * as lnd from "@leaderlab/proto/lnd";
import { type ReadAddress, readAddress } from "../chain/address.ts";
import type { NetworkParams } from "../chain/network-params.ts";
import { blockPadding } from "../htlc/check-limits.ts";
import { encodePaymentRequest } from "../payment-request/encode-payment-request.ts";
import {
  defaultFinalCltvDelta,
  type HopHint,
  maxRequestLength,
  type PaymentRequest,
} from "../payment-request/payment-request.ts";
import { privateHints, readRouteHints } from "../payment-request/route-hints.ts";
import { buildBlindedPaths } from "./blinded-paths.ts";
import type { NewInvoice } from "./invoice-record.ts";
import {
  amountOf,
  checkInvoiceAmount,
  cltvDeltaOf,
  expiryOf,
  invoiceLimits,
} from "./invoice-terms.ts";

/** What creating invoices needs. */
export interface InvoiceDependencies {
  readonly keys: NodeKeys;
  readonly network: NetworkParams;
  readonly clock: Pick<Clock, "unixNow">;
  readonly random: Pick<Random, "nextBytes">;
  /** For route hints and blinded paths. */
  readonly ledger?: Ledger | undefined;
}

/** The options of an invoice, common to all calls that create one. */
export type InvoiceOptions = Pick<
  lnd.Invoice,
  | "memo"
  | "value"
  | "value_msat"
  | "description_hash"
  | "expiry"
  | "fallback_addr"
  | "cltv_expiry"
  | "route_hints"
> &
  Partial<Pick<lnd.Invoice, "private" | "is_amp" | "is_blinded" | "blinded_path_config">>;

/** The invoice's secret: a preimage, or the hash of one that the node does not know. */
export type InvoiceSecret =
  | { readonly kind: "preimage"; readonly preimage: Buffer }
  | { readonly kind: "hash"; readonly hash: Buffer };

/** Checks that a preimage has 32 bytes. Throws LndError. */
export function readPreimage(bytes: Buffer): Buffer {
  if (bytes.length !== 32) throw new LndError("preimageLength", bytes.length);
  return bytes;
}

/**
 * Creates an invoice with its payment request. Throws LndError. Mirrors: lnd invoicesrpc.AddInvoice, including the
 * order of checks.
 */
export function draftInvoice(
  options: InvoiceOptions,
  readSecret: () => InvoiceSecret | undefined,
  maker: InvoiceDependencies,
): NewInvoice {
  const valueMsat = amountOf(options.value, options.value_msat);
  const routeHints = readRouteHints(options.route_hints);
  const secret = readSecret();
  checkSecret(options, secret);
  const terms = checkTerms(options, valueMsat, maker.network);
  if (routeHints.length > invoiceLimits.routeHints) {
    throw new LndError("tooManyHints", invoiceLimits.routeHints);
  }
  if (routeHints.some((hops) => hops.length === 0)) throw new LndError("emptyRouteHops");
  if (terms.fallback?.kind === "publicKey") throw new LndError("fallbackType");
  const preimage = preimageOf(options, secret, maker);
  const hash = secret?.kind === "hash" ? secret.hash : sha256(preimage);
  const createdUnixMs = maker.clock.unixNow();
  const paymentAddr = Buffer.from(maker.random.nextBytes(32));
  const request: PaymentRequest = {
    networkPrefix: maker.network.requestPrefix,
    ...(valueMsat > 0n && { amountMsat: valueMsat }),
    timestampUnix: Math.floor(createdUnixMs / 1000),
    paymentHash: hash,
    ...(options.description_hash.length > 0
      ? { descriptionHash: options.description_hash }
      : { description: options.memo }),
    expirySeconds: terms.expirySeconds,
    ...(terms.fallback !== undefined && { fallback: terms.fallback.address }),
    ...directionsOf(
      options,
      { routeHints, paymentAddr, valueMsat, cltvDelta: terms.cltvDelta },
      maker,
    ),
  };
  const paymentRequest = encodePaymentRequest(request, (digest) =>
    // The node's own signature would reveal whom the blinded paths hide.
    options.is_blinded ? signDigest(maker.random.nextBytes(32), digest) : maker.keys.sign(digest),
  );
  if (paymentRequest.length > maxRequestLength) throw new LndError("requestTooLarge");
  return {
    settleIndex: 0,
    hash: hash.toString("hex"),
    // An AMP invoice's preimages arrive with its payments.
    preimage: secret?.kind === "hash" || options.is_amp ? "" : preimage.toString("hex"),
    paymentAddr: paymentAddr.toString("hex"),
    paymentRequest,
    memo: options.memo,
    valueMsat: String(valueMsat),
    amountPaidMsat: "0",
    createdUnixMs,
    settledUnix: 0,
    expirySeconds: terms.expirySeconds,
    finalCltvDelta: request.minFinalCltvDelta ?? defaultFinalCltvDelta,
    features: request.features,
    isHold: secret?.kind === "hash",
    state: "OPEN",
    htlcs: [],
  };
}

/** The fields by which a payer finds the payee. Throws LndError. */
function directionsOf(
  options: InvoiceOptions,
  invoice: { routeHints: HopHint[][]; paymentAddr: Buffer; valueMsat: bigint; cltvDelta: number },
  { keys, ledger, random }: InvoiceDependencies,
): Pick<PaymentRequest, "routeHints" | "features"> & Partial<PaymentRequest> {
  const { routeHints, paymentAddr, valueMsat: amountMsat, cltvDelta } = invoice;
  const identity = keys.identity.toString("hex");
  if (options.is_blinded) {
    if (options.private || routeHints.length > 0) throw new LndError("hintsAndBlindedPaths");
    const config = options.blinded_path_config ?? null;
    const finalCltvDelta = cltvDelta + blockPadding;
    const order = { identity, ledger, random, config, amountMsat, paymentAddr, finalCltvDelta };
    return { routeHints, blindedPaths: buildBlindedPaths(order), features: blindedInvoiceFeatures };
  }
  const own = options.private && ledger ? privateHints(ledger, identity, amountMsat) : [];
  const added = own.filter(
    ([hop]) => !routeHints.flat().some((one) => one.channelId === hop?.channelId),
  );
  return {
    routeHints: [...routeHints, ...added].slice(0, invoiceLimits.routeHints),
    paymentAddr,
    minFinalCltvDelta: cltvDelta,
    features: options.is_amp ? ampInvoiceFeatures : invoiceFeatures,
  };
}

function checkSecret(options: InvoiceOptions, secret: InvoiceSecret | undefined): void {
  if (options.is_amp && options.is_blinded) throw new LndError("blindedAmp");
  if (options.is_amp && secret?.kind === "preimage") throw new LndError("preimageOnAmp");
}

function preimageOf(
  options: InvoiceOptions,
  secret: InvoiceSecret | undefined,
  { random }: InvoiceDependencies,
): Buffer {
  if (secret?.kind === "preimage" && !options.is_amp) return secret.preimage;
  return Buffer.from(random.nextBytes(32));
}

function checkTerms(options: InvoiceOptions, valueMsat: bigint, network: NetworkParams) {
  const memoBytes = Buffer.byteLength(options.memo);
  if (memoBytes > invoiceLimits.memoBytes) {
    throw new LndError("memoTooLarge", memoBytes, invoiceLimits.memoBytes);
  }
  const described = options.description_hash.length;
  if (described !== 0 && described !== 32) throw new LndError("descriptionHashLength", described);
  checkInvoiceAmount(valueMsat);
  const fallback = readFallback(options.fallback_addr, network);
  const expirySeconds = expiryOf(options.expiry, options.is_amp === true);
  return { fallback, expirySeconds, cltvDelta: cltvDeltaOf(options.cltv_expiry) };
}

function readFallback(text: string, network: NetworkParams): ReadAddress | undefined {
  if (text === "") return undefined;
  try {
    const read = readAddress(text, network);
    if (read.kind === "script" && !read.isForNetwork) {
      throw new LndError("fallbackOtherNetwork", network.name);
    }
    return read;
  } catch (error) {
    if (!(error instanceof LndError) || error.reason === "fallbackOtherNetwork") throw error;
    throw new LndError("invalidFallbackAddress", error.message);
  }
}
