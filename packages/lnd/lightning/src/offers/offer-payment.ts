/**
 * A payment to an offer. A real payer first requests an invoice over onion messages, which an app
 * never sees. Here the payer sends its request along with the payment, in a record of leaderlab's
 * own. As in lnd, the payee stores the invoice only when that payment arrives.
 */

import type { Network } from "@leaderlab/lnd-node";
import { sha256Hex } from "../htlc/amp.ts";
import type { IncomingPayment } from "../htlc/incoming-payment.ts";
import type { NewInvoice, OfferDetail } from "../invoices/invoice-record.ts";
import { decodeOffer } from "./decode-offer.ts";
import type { OfferStore } from "./offer-store.ts";

/** The request that travels with a payment. */
export interface OfferRequest extends OfferDetail {
  readonly preimage: string;
  readonly createdUnixMs: number;
}

/** The TLV type of the record: "leaderla" in ASCII. */
export const offerRequestType = "7810756216054377569";

const maxMemoBytes = 1024;
const maxNoteBytes = 64;
const expirySeconds = 7200;

/** Returns the value of the record. Like lnd, it keeps only the start of a long note. */
export function encodeOfferRequest(request: OfferRequest): Buffer {
  return Buffer.from(JSON.stringify({ ...request, note: truncate(request.note, maxNoteBytes) }));
}

/** Separates a payment from the request that it carries, if any. */
export function takeOfferRequest(
  payment: IncomingPayment,
): [IncomingPayment, OfferRequest | undefined] {
  const { [offerRequestType]: record, ...records } = payment.records ?? {};
  if (record === undefined) return [payment, undefined];
  try {
    const request: OfferRequest = JSON.parse(Buffer.from(record, "hex").toString());
    if (sha256Hex(request.preimage) === payment.hash) return [{ ...payment, records }, request];
  } catch {
    // An app may use the same type for a record of its own.
  }
  return [payment, undefined];
}

/** What a node needs to be paid through its offers. */
export interface OfferDeps {
  readonly store: OfferStore;
  readonly network: Network;
  readonly finalCltvDelta: number;
}

/**
 * Returns the invoice for a payment to an offer, or undefined if the offer is unknown or disabled.
 * Mirrors: lnd bolt12handler.Reconstructor.
 */
export async function draftOfferInvoice(
  { hash, paymentAddr, totalMsat, amountMsat }: IncomingPayment,
  { preimage, createdUnixMs, ...offer }: OfferRequest,
  { store, network, finalCltvDelta }: OfferDeps,
): Promise<NewInvoice | undefined> {
  const stored = await store.find(offer.offerHash);
  if (stored === undefined || stored.isDisabled) return undefined;
  const { description = "" } = decodeOffer(stored.text, network, createdUnixMs);
  return {
    hash,
    preimage,
    paymentAddr,
    paymentRequest: "",
    memo: truncate(description, maxMemoBytes),
    valueMsat: totalMsat ?? String(amountMsat),
    amountPaidMsat: "0",
    settleIndex: 0,
    createdUnixMs,
    settledUnix: 0,
    expirySeconds,
    finalCltvDelta,
    features: [8, 14, 17],
    isHold: false,
    state: "OPEN",
    htlcs: [],
    offer,
  };
}

/** Truncates a string to `maxBytes` of UTF-8, without splitting a character. */
function truncate(text: string, maxBytes: number): string {
  return text.slice(0, new TextEncoder().encodeInto(text, new Uint8Array(maxBytes)).read);
}
