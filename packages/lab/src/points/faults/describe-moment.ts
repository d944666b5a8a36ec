import { parsePoint } from "../point-names.ts";

/**
 * Says when a fault began, as in "before AddInvoice took effect". `node` is the word for the node that
 * has handled the app's call.
 */
export function describeMoment(point: string, node = "it"): string {
  const { kind, method, state } = parsePoint(point);
  const reply = state === undefined ? "its reply" : `its report of ${state}`;
  return {
    before: `before ${method} took effect`,
    lost: `after ${node} had handled ${method}, and ${reply} was lost`,
    "in-flight": "with a payment in flight",
    unpaid: "just before the customer went to pay",
  }[kind];
}
