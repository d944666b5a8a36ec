import * as lnd from "@leaderlab/proto/lnd";
import { fieldRules } from "./field-rules.ts";

const outputOnly = "output only, as in lnd";
const ignoredInRoute = "lnd does not read it from a route either";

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
        preimage_released: outputOnly,
        bolt12_detail: outputOnly,
      },
    },
  }),
  ...fieldRules(lnd.router, {
    HtlcInterceptor: { refused: ["failure_message"] },
    SendToRouteV2: {
      noEffect: {
        "route.total_fees": ignoredInRoute,
        "route.total_fees_msat": ignoredInRoute,
        "route.first_hop_amount_msat": ignoredInRoute,
        "route.custom_channel_data": ignoredInRoute,
        "route.hops.chan_capacity": ignoredInRoute,
        "route.hops.fee": ignoredInRoute,
        "route.hops.fee_msat": ignoredInRoute,
        "route.hops.tlv_payload": ignoredInRoute,
        "route.hops.metadata": ignoredInRoute,
      },
    },
  }),
];
