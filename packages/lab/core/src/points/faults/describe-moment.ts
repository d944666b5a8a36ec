import type { Injection } from "../injection.ts";
import { parsePoint } from "../point-names.ts";

/** Returns the sentence to append if a customer paid while the app could not reach lnd. */
export const describeMissedPayment = ({ wasPaidFirst }: Injection) =>
  wasPaidFirst ? " The payment arrived before your app was back." : "";

/**
 * Describes when a fault began, as in "before AddInvoice took effect". `node` is how the sentence
 * refers to lnd.
 */
export function describeMoment(point: string, node = "it"): string {
  const { kind, method, state } = parsePoint(point);
  const reply = state === undefined ? "its reply" : `its report of ${state}`;
  return {
    before: `before ${method} took effect`,
    lost: `after ${node} had handled ${method}, and ${reply} was lost`,
    "in-flight": "with a payment in flight",
    released: "after an invoice's preimage was released, and before its payment was collected",
    unpaid: "just before the customer went to pay",
  }[kind];
}
