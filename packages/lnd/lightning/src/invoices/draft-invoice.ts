import type { Clock, Random } from "@leaderlab/clock";
import type { Ledger } from "@leaderlab/ledger";
import {
  ampInvoiceFeatures,
  blindedInvoiceFeatures,
  defaultRoutingConfig,
  featuresInRelease,
  hasChange,
  invoiceFeatures,
  LndError,
  type LndRelease,
  type NodeKeys,
  type RoutingConfig,
  signDigest,
} from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import type * as lnd from "@leaderlab/proto/lnd";
import { type DecodedAddress, decodeAddress } from "../chain/address.ts";
import type { NetworkParams } from "../chain/network-params.ts";
import { findDisallowedCharacter } from "../encoding/bolt-text.ts";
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
  checkInvoiceAmount,
  invoiceLimits,
  readAmountMsat,
  readCltvDelta,
  readExpiry,
} from "./invoice-terms.ts";

/** The dependencies for creating invoices. */
export interface InvoiceDependencies {
  readonly keys: NodeKeys;
  readonly network: NetworkParams;
  readonly clock: Pick<Clock, "unixNow">;
  readonly random: Pick<Random, "nextBytes">;
  /** Needed for route hints and blinded paths. */
  readonly ledger?: Ledger | undefined;
  /** @internal A process without peers adds no route hints. */
  readonly connections?: { readonly peers: readonly string[] } | undefined;
  readonly release: LndRelease;
  /** `--bitcoin.timelockdelta`. Default: 80. */
  readonly defaultCltvDelta?: number;
  readonly routing?: RoutingConfig | undefined;
}

/** The request fields that AddInvoice and AddHoldInvoice have in common. */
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

/** An invoice's preimage, or only its hash for a hold invoice. */
export type InvoiceSecret =
  | { readonly kind: "preimage"; readonly preimage: Buffer }
  | { readonly kind: "hash"; readonly hash: Buffer };

const zeroPreimageHash = sha256(Buffer.alloc(32));

/** Throws an `LndError` unless a preimage has 32 bytes. */
export function readPreimage(bytes: Buffer): Buffer {
  if (bytes.length !== 32) throw new LndError("preimageLength", bytes.length);
  return bytes;
}

/**
 * Creates an invoice with its payment request. Throws an `LndError` for invalid options. Mirrors:
 * lnd invoicesrpc.AddInvoice, including the order of checks.
 */
export function draftInvoice(
  options: InvoiceOptions,
  readSecret: () => InvoiceSecret | undefined,
  deps: InvoiceDependencies,
): NewInvoice {
  const valueMsat = readAmountMsat(options.value, options.value_msat);
  const routeHints = readRouteHints(options.route_hints);
  const secret = readSecret();
  checkSecret(options, secret);
  const terms = checkTerms(options, valueMsat, deps);
  if (routeHints.length > invoiceLimits.routeHints) {
    throw new LndError("tooManyHints", invoiceLimits.routeHints);
  }
  if (routeHints.some((hops) => hops.length === 0)) throw new LndError("emptyRouteHops");
  if (terms.fallback?.kind === "publicKey") throw new LndError("fallbackType");
  const preimage = choosePreimage(options, secret, deps);
  const hash = secret?.kind === "hash" ? secret.hash : sha256(preimage);
  const createdUnixMs = deps.clock.unixNow();
  const paymentAddr = Buffer.from(deps.random.nextBytes(32));
  const request: PaymentRequest = {
    networkPrefix: deps.network.requestPrefix,
    ...(valueMsat > 0n && { amountMsat: valueMsat }),
    timestampUnix: Math.floor(createdUnixMs / 1000),
    paymentHash: hash,
    ...(options.description_hash.length > 0
      ? { descriptionHash: options.description_hash }
      : { description: options.memo }),
    expirySeconds: terms.expirySeconds,
    ...(terms.fallback !== undefined && { fallback: terms.fallback.address }),
    ...buildRoutingFields(
      options,
      { routeHints, paymentAddr, valueMsat, cltvDelta: terms.cltvDelta },
      deps,
    ),
  };
  const character = findDisallowedCharacter(request.description ?? "");
  if (character && hasChange(deps.release, "memoCharacters"))
    throw new LndError("descriptionCharacter", character);
  const paymentRequest = encodePaymentRequest(request, (digest) =>
    // Signing with the node's own key would reveal the payee behind the blinded paths.
    options.is_blinded ? signDigest(deps.random.nextBytes(32), digest) : deps.keys.sign(digest),
  );
  if (paymentRequest.length > maxRequestLength) throw new LndError("requestTooLarge");
  if (hash.equals(zeroPreimageHash)) throw new LndError("zeroPreimage");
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

/**
 * Returns the fields that a payer needs to reach the payee. Throws an `LndError` if the options
 * conflict.
 */
function buildRoutingFields(
  options: InvoiceOptions,
  invoice: { routeHints: HopHint[][]; paymentAddr: Buffer; valueMsat: bigint; cltvDelta: number },
  {
    keys,
    ledger,
    random,
    release,
    connections,
    routing = defaultRoutingConfig,
  }: InvoiceDependencies,
): Pick<PaymentRequest, "routeHints" | "features"> & Partial<PaymentRequest> {
  const { routeHints, paymentAddr, valueMsat: amountMsat, cltvDelta } = invoice;
  const identity = keys.identity.toString("hex");
  if (options.is_blinded) {
    if (options.private || routeHints.length > 0) throw new LndError("hintsAndBlindedPaths");
    const config = options.blinded_path_config ?? null;
    const finalCltvDelta = cltvDelta + blockPadding;
    const request = { identity, ledger, random, config, amountMsat, paymentAddr, finalCltvDelta };
    return {
      routeHints,
      blindedPaths: buildBlindedPaths({ ...request, blinding: routing.blinding, release }),
      features: blindedInvoiceFeatures,
    };
  }
  const generatedHints =
    options.private && ledger && connections?.peers.length !== 0
      ? privateHints(ledger, identity, amountMsat)
      : [];
  const newHints = generatedHints.filter(
    ([hop]) => !routeHints.flat().some((hint) => hint.channelId === hop?.channelId),
  );
  return {
    routeHints: [...routeHints, ...newHints].slice(0, invoiceLimits.routeHints),
    paymentAddr,
    minFinalCltvDelta: cltvDelta,
    features: featuresInRelease(options.is_amp ? ampInvoiceFeatures : invoiceFeatures, release),
  };
}

function checkSecret(options: InvoiceOptions, secret: InvoiceSecret | undefined): void {
  if (options.is_amp && options.is_blinded) throw new LndError("blindedAmp");
  if (options.is_amp && secret?.kind === "preimage") throw new LndError("preimageOnAmp");
}

function choosePreimage(
  options: InvoiceOptions,
  secret: InvoiceSecret | undefined,
  { random }: InvoiceDependencies,
): Buffer {
  if (secret?.kind === "preimage" && !options.is_amp) return secret.preimage;
  return Buffer.from(random.nextBytes(32));
}

function checkTerms(options: InvoiceOptions, valueMsat: bigint, deps: InvoiceDependencies) {
  const memoBytes = Buffer.byteLength(options.memo);
  if (memoBytes > invoiceLimits.memoBytes) {
    throw new LndError("memoTooLarge", memoBytes, invoiceLimits.memoBytes);
  }
  const hashLength = options.description_hash.length;
  if (hashLength !== 0 && hashLength !== 32)
    throw new LndError("descriptionHashLength", hashLength);
  checkInvoiceAmount(valueMsat);
  const fallback = readFallback(options.fallback_addr, deps.network);
  const expirySeconds = readExpiry(options.expiry, options.is_amp === true);
  return {
    fallback,
    expirySeconds,
    cltvDelta: readCltvDelta(options.cltv_expiry, deps.defaultCltvDelta, deps.release),
  };
}

function readFallback(text: string, network: NetworkParams): DecodedAddress | undefined {
  if (text === "") return undefined;
  try {
    const decoded = decodeAddress(text, network);
    if (decoded.kind === "script" && !decoded.isForNetwork) {
      throw new LndError("fallbackOtherNetwork", network.name);
    }
    return decoded;
  } catch (error) {
    if (!(error instanceof LndError) || error.reason === "fallbackOtherNetwork") throw error;
    throw new LndError("invalidFallbackAddress", error.message);
  }
}
