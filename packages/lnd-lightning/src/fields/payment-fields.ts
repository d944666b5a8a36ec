import * as lnd from "@leaderlab/proto/lnd";
import { fieldRules } from "./field-rules.ts";

const outputOnly = "output only, as in lnd";
const notStored = "the call fails, as in lnd without --store-final-htlc-resolutions";
const derived = "lnd does not read it from a route either";

/** Unsupported and ignored request fields for payments, invoices, routes and forwarding. */
export const paymentFields = [
  ...fieldRules(lnd.lightning, {
    AddInvoice: {
      noEffect: {
        r_hash: outputOnly,
        settled: outputOnly,
        creation_date: outputOnly,
        settle_date: outputOnly,
        payment_request: outputOnly,
        add_index: outputOnly,
        settle_index: outputOnly,
        amt_paid: outputOnly,
        amt_paid_sat: outputOnly,
        amt_paid_msat: outputOnly,
        state: outputOnly,
        htlcs: outputOnly,
        features: outputOnly,
        is_keysend: outputOnly,
        payment_addr: outputOnly,
        amp_invoice_state: outputOnly,
      },
    },
    LookupHtlcResolution: { noEffect: { chan_id: notStored, htlc_index: notStored } },
  }),
  ...fieldRules(lnd.router, {
    HtlcInterceptor: { refused: ["failure_message"] },
    SendToRouteV2: {
      noEffect: {
        "route.total_fees": derived,
        "route.total_fees_msat": derived,
        "route.first_hop_amount_msat": derived,
        "route.custom_channel_data": derived,
        "route.hops.chan_capacity": derived,
        "route.hops.fee": derived,
        "route.hops.fee_msat": derived,
        "route.hops.tlv_payload": derived,
        "route.hops.metadata": derived,
      },
    },
  }),
];
