import { describeFeatures, LndError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { encodeAddress } from "../chain/address.ts";
import type { NetworkParams } from "../chain/network-params.ts";
import { describeShare } from "../htlc/amp.ts";
import { encodeRecords, toRpcRecords } from "../htlc/custom-records.ts";
import { readTrustedRequest } from "../payment-request/request-fields.ts";
import { describeRouteHints } from "../payment-request/route-hints.ts";
import { htlcStates, invoiceStates, isReleased, paidMsat } from "../states/invoice-states.ts";
import {
  getOverallState,
  type InvoiceHtlc,
  type InvoiceRecord,
  isAmp,
  type OfferDetail,
} from "./invoice-record.ts";

/** How a node reports its invoices. */
export interface InvoiceFormat {
  readonly network: NetworkParams;
  /**
   * How it handles the states `PENDING_SETTLE` and `FAILED`. It reports them under older names
   * by default, and a release before 0.22 cannot read them.
   */
  readonly newStates: "reported" | "renamed" | "unknown";
}

/**
 * Converts an invoice to its RPC message. With `setId`, includes only the HTLCs and the state of that
 * AMP payment. An empty one leaves out the HTLCs of all. Mirrors: lnd invoicesrpc.CreateRPCInvoice.
 */
export function describeInvoice(
  invoice: InvoiceRecord,
  { network, newStates }: InvoiceFormat,
  setId?: string,
): lnd.InvoiceInput {
  // The invoice of a spontaneous payment has no payment request.
  const request =
    invoice.paymentRequest === "" ? undefined : readTrustedRequest(invoice.paymentRequest);
  const routeHints = describeRouteHints(request?.routeHints ?? []);
  const state = getOverallState(invoice);
  if (newStates === "unknown") rejectNewStates(invoice);
  const isRenamed = newStates === "renamed";
  const htlcs = invoice.htlcs
    .filter(({ amp }) => setId === undefined || amp === undefined || amp.setId === setId)
    .sort((a, b) => a.htlcIndex - b.htlcIndex);
  return {
    memo: invoice.memo,
    r_preimage: Buffer.from(invoice.preimage, "hex"),
    // lnd derives the hash from the payment request or the preimage. Spontaneous AMP has neither.
    r_hash: Buffer.from(request || invoice.preimage ? invoice.hash : "", "hex"),
    value: String(BigInt(invoice.valueMsat) / 1000n),
    value_msat: invoice.valueMsat,
    settled: state === "SETTLED",
    creation_date: Math.floor(invoice.createdUnixMs / 1000),
    settle_date: invoice.settledUnix,
    payment_request: invoice.paymentRequest,
    description_hash: request?.descriptionHash ?? Buffer.alloc(0),
    expiry: invoice.expirySeconds,
    fallback_addr: request?.fallback === undefined ? "" : encodeAddress(request.fallback, network),
    cltv_expiry: invoice.finalCltvDelta,
    route_hints: routeHints,
    private: routeHints.length > 0,
    add_index: invoice.addIndex,
    settle_index: invoice.settleIndex,
    amt_paid: invoice.amountPaidMsat,
    amt_paid_sat: String(BigInt(invoice.amountPaidMsat) / 1000n),
    amt_paid_msat: invoice.amountPaidMsat,
    state: (isRenamed && invoiceStates[state].legacyState) || state,
    preimage_released: isReleased(invoice),
    htlcs: htlcs.map((htlc) => describeHtlc(htlc, invoice, isRenamed)),
    features: describeFeatures(invoice.features),
    payment_addr: Buffer.from(invoice.paymentAddr.padEnd(64, "0"), "hex"),
    is_amp: isAmp(invoice),
    amp_invoice_state: describeSets(setId ? { ...invoice, htlcs } : invoice),
    is_blinded: invoice.features.includes(262),
    is_keysend: invoice.isKeysend === true,
    ...(invoice.offer && { bolt12_detail: describeOfferDetail(invoice.offer) }),
  };
}

function describeOfferDetail({ offerHash, payerId, quantity, note }: OfferDetail) {
  return {
    offer_hash: Buffer.from(offerHash, "hex"),
    invreq_payer_id: Buffer.from(payerId, "hex"),
    quantity,
    payer_note: note,
  };
}

/** Throws as lnd 0.21 does for an invoice that 0.22 has left in their shared database. */
function rejectNewStates({ state, htlcs }: InvoiceRecord): void {
  if (invoiceStates[state].legacyState) throw new LndError("unknownInvoiceState");
  const unknown = htlcs.find((htlc) => htlcStates[htlc.state].legacyState);
  if (unknown) throw new LndError("unknownHtlcState", unknown.state === "FAILED" ? 4 : 3);
}

/** Throws as lnd 0.21 does if it is asked to change an invoice that 0.22 has left released. */
export function rejectUnknownState(
  { state, isHold, addIndex }: InvoiceRecord,
  newStates: InvoiceFormat["newStates"],
  change: "settle" | "cancel",
): void {
  if (newStates !== "unknown" || !invoiceStates[state].legacyState) return;
  throw change === "settle" && !isHold
    ? new LndError("notHoldInvoice", addIndex)
    : new LndError("unknownStateTransition");
}

function describeHtlc(
  htlc: InvoiceHtlc,
  invoice: InvoiceRecord,
  isRenamed: boolean,
): lnd.InvoiceHTLCInput {
  return {
    chan_id: htlc.chanId,
    htlc_index: htlc.htlcIndex,
    amt_msat: htlc.amountMsat,
    accept_height: htlc.acceptHeight,
    accept_time: htlc.acceptUnix,
    resolve_time: htlc.resolveUnix,
    expiry_height: htlc.expiryHeight,
    state: (isRenamed && htlcStates[htlc.state].legacyState) || htlc.state,
    mpp_total_amt_msat: htlc.totalMsat ?? (invoice.isKeysend === true ? 0 : htlc.amountMsat),
    ...(htlc.amp && {
      amp: {
        ...describeShare(htlc.amp),
        hash: Buffer.from(htlc.amp.hash, "hex"),
        preimage: Buffer.from(htlc.amp.preimage, "hex"),
      },
    }),
    custom_records: toRpcRecords(htlc.records ?? {}),
    custom_channel_data: encodeRecords(htlc.records ?? {}),
  };
}

/** Go's zero time, which lnd reports for a set that has not settled. */
const goZeroTimeUnix = -62_135_596_800;

function describeSets({
  htlcs,
  settledSets,
}: InvoiceRecord): Record<string, lnd.AMPInvoiceStateInput> {
  const setIds = new Set(htlcs.flatMap(({ amp }) => amp?.setId ?? []));
  return Object.fromEntries(
    [...setIds].map((setId) => {
      const set = htlcs.filter(({ amp }) => amp?.setId === setId);
      const activeHtlc = set.find(({ state }) => htlcStates[state].countsAsPaid);
      const setState = {
        state: activeHtlc?.state ?? "CANCELED",
        settle_index: settledSets?.[setId] ?? 0,
        settle_time: activeHtlc?.resolveUnix || goZeroTimeUnix,
        amt_paid_msat: String(paidMsat(set)),
      };
      return [setId, setState];
    }),
  );
}
