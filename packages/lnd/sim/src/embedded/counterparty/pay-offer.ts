/** Payments to BOLT 12 offers. The checks are those of a payer, and of lnd's answer to its request. */
import {
  decodeOffer,
  type EncodedOffer,
  encodeOfferRequest,
  findOfferPayee,
  OfferExpiredError,
  offerRequestType,
} from "@leaderlab/lnd-lightning";
import { publicKeyOf, sha256 } from "@leaderlab/lnd-node/crypto";
import * as lnd from "@leaderlab/proto/lnd";
import { RpcError } from "@leaderlab/rpc";
import { readMsat, requireInteger, requireString } from "./arguments.ts";
import type { PayOptions } from "./counterparty.ts";
import { derivePayment } from "./derive-payment.ts";
import { CounterpartyError, PaymentError, rejectOfferOptions, unsupported } from "./errors.ts";
import { checkAmount } from "./explain-failure.ts";
import { type CounterpartyNode, describeOffline, type NodeDirectory } from "./node-directory.ts";
import { findOfferText, type ParsedInvoice } from "./read-invoice.ts";

const pageSize = 1000;

/**
 * If `target` is an offer, returns the invoice that its node would issue for it. Otherwise returns
 * undefined.
 */
export async function planOfferPayment(
  target: unknown,
  options: PayOptions,
  directory: NodeDirectory,
  signal: AbortSignal,
): Promise<ParsedInvoice | undefined> {
  const text = findOfferText(target);
  if (text === undefined) {
    rejectOfferOptions(options);
    return undefined;
  }
  if (directory.deps.real)
    throw unsupported("pay an offer", "Real lnd only receives through offers.");
  const offer = parseOffer(text, directory);
  const quantity = readQuantity(offer, options);
  const note = requireString("note", options.note ?? "");
  const payeeKey = findOfferPayee(offer);
  const { invoice, preimage } = await derivePayment(payeeKey, directory, signal);
  const priced = {
    ...invoice.decoded,
    ...(offer.amount && { amountMsat: offer.amount * BigInt(quantity || 1) }),
  };
  const offeredMsat = readMsat(options, ["satoshis", "amountMsat"], { minMsat: 1 });
  const request = encodeOfferRequest({
    offerHash: offer.hash.toString("hex"),
    // A payer uses a new key for each request.
    payerId: publicKeyOf(sha256(`payer ${preimage.toString("hex")}`)).toString("hex"),
    quantity,
    note,
    preimage: preimage.toString("hex"),
    createdUnixMs: directory.deps.clock.unixNow(),
  });
  const decoded = {
    ...priced,
    amountMsat: checkAmount({ ...invoice, decoded: priced, offer }, offeredMsat),
    description: offer.description ?? "",
    paymentAddr: sha256(`address ${preimage.toString("hex")}`),
  };
  return { ...invoice, decoded, offer, records: { [offerRequestType]: request } };
}

function parseOffer(text: string, { deps }: NodeDirectory): EncodedOffer {
  let offer: EncodedOffer;
  try {
    offer = decodeOffer(text, deps.network(), deps.clock.unixNow());
  } catch (error) {
    if (error instanceof OfferExpiredError)
      throw new PaymentError("expired", "payment refused: the offer has expired; create a new one");
    const message = `this is not a valid ${deps.network()} offer (${(error as Error).message}); pass the whole offer, which starts with lno1`;
    throw new PaymentError("invalid_invoice", message);
  }
  if (offer.currency === undefined) return offer;
  const message = `lnd does not accept an offer that is priced in ${offer.currency}; use one from CreateOffer`;
  throw new PaymentError("invalid_invoice", message);
}

/** Returns how many items to buy, or 0 if the offer has no quantity. */
function readQuantity({ maxQuantity }: EncodedOffer, { quantity }: PayOptions): number {
  const limit = Math.min(Number(maxQuantity) || Number.POSITIVE_INFINITY, Number.MAX_SAFE_INTEGER);
  if (maxQuantity !== undefined) return requireInteger("quantity", quantity ?? 1, 1, limit);
  if (quantity === undefined) return 0;
  const message =
    "this offer takes no quantity; leave it out, or create the offer with quantity_max";
  throw new CounterpartyError("invalid", message);
}

/**
 * Throws a `PaymentError` unless an offer's node would issue an invoice. A real payer gets these
 * answers before it sends any HTLC.
 */
export async function requireEnabled(
  offer: EncodedOffer,
  payee: CounterpartyNode | undefined,
  directory: NodeDirectory,
  signal: AbortSignal,
): Promise<void> {
  if (payee === undefined)
    throw new PaymentError("no_route", "no route: the offer is not from one of this lab's nodes");
  if (!payee.isServing)
    throw new PaymentError("payee_offline", `cannot reach the payee: ${describeOffline(payee)}`);
  const stored = await findStoredOffer(offer, payee, directory, signal).catch((error) => {
    const isOff =
      error instanceof RpcError && ["FAILED_PRECONDITION", "UNIMPLEMENTED"].includes(error.code);
    if (!isOff) throw error;
    const message = `payment refused: ${payee.name} takes no offers; it needs lnd 0.22, --protocol.bolt12-offers and --db.use-native-sql`;
    throw new PaymentError("rejected", message);
  });
  if (stored === undefined)
    throw new PaymentError(
      "rejected",
      `payment refused: ${payee.name} has no such offer; create it again`,
    );
  if (stored.disabled)
    throw new PaymentError(
      "canceled",
      "payment refused: the offer is disabled; enable it, or create a new one",
    );
}

function findStoredOffer(
  { hash }: EncodedOffer,
  payee: CounterpartyNode,
  directory: NodeDirectory,
  signal: AbortSignal,
): Promise<lnd.invoicesrpc.Offer | undefined> {
  return directory.call(payee, signal, async (client, settings) => {
    for (let offset = "0"; ;) {
      const request = { index_offset: offset, num_max_offers: pageSize };
      const page = await client.unary(lnd.invoices.methods.ListOffers, request, settings);
      const found = page.offers.find(({ offer_hash }) => offer_hash.equals(hash));
      if (found !== undefined || page.offers.length < pageSize) return found;
      offset = page.last_index_offset;
    }
  });
}
