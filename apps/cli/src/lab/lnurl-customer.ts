/** Contacts an LNURL from the command's own process, with the lab as the customer's wallet. */
import type { Clock } from "@leaderlab/clock";
import type { Invoice, InvoiceOptions, Payment, PayOptions } from "@leaderlab/lnd-sim";
import {
  CounterpartyError,
  type LnurlDeps,
  PaymentError,
  payLnurl,
  redeemLnurl,
} from "@leaderlab/lnd-sim/lnurl";
import { escapeStrings } from "../terminal/escaping-terminal.ts";
import { type LabApi, LabError } from "./lab-api.ts";

interface CustomerDeps {
  readonly api: LabApi;
  readonly clock: Clock;
}

export async function pay(lnurl: string, options: PayOptions, deps: CustomerDeps) {
  const payment = await payLnurl(lnurl, options, toLnurlDeps(deps)).catch(toLabError);
  // The memo comes from the app, and not through the API.
  return deps.api.escapesText ? { ...payment, memo: escapeStrings(payment.memo) } : payment;
}

export function redeem(lnurl: string, options: InvoiceOptions, deps: CustomerDeps) {
  return redeemLnurl(lnurl, options, toLnurlDeps(deps)).catch(toLabError);
}

function toLnurlDeps({ api, clock }: CustomerDeps): LnurlDeps {
  const post = <Reply>(path: string, body: object) =>
    api.post<Reply>(path, body).catch((error: LabError) => {
      const details = error.details as Pick<PaymentError, "reason" | "code"> | undefined;
      throw details ? new PaymentError(details.reason, error.message, details.code) : error;
    });
  return {
    clock,
    wallet: {
      pay: (invoice, options) => post<Payment>("invoices/pay", { invoice, ...options }),
      createInvoice: (options = {}) => post<Invoice>("invoices", options),
      lookupInvoice: (invoice) => post<Invoice>("invoices/lookup", { invoice }),
    },
  };
}

function toLabError(error: unknown): never {
  if (error instanceof PaymentError)
    throw new LabError(error.message, 1, { reason: error.reason, code: error.code });
  throw error instanceof CounterpartyError ? new LabError(error.message, 2) : error;
}
