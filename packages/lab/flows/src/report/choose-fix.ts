import { usualFixes } from "@leaderlab/lab-core";
import { type InvoiceEntry, round, sum } from "../books/outcomes.ts";
import type { Problem } from "../model/problem.ts";
import type { Fees } from "../model/settings.ts";

/** What the lab has seen of the run that has failed. */
export interface Evidence {
  readonly invoices: readonly InvoiceEntry[];
  readonly fees: Fees;
  readonly missedEvents: readonly unknown[];
}

const bookOnce =
  "Book each payment once, whichever request or task learns of its outcome first. Change its state and the balance in one transaction, and read neither before a call of lnd to write it afterwards.";

const fixes = {
  UNPAID_REPORTED_PAID:
    "Report a withdrawal as paid only for the status SUCCEEDED. A call that returns can still carry a failure, and an invoice that is already being paid can still fail.",
  OVERDRAWN:
    "Check the balance and reserve the amount plus the fee limit in one transaction, before you pay. Give lnd exactly that limit, in the right unit.",
  WRONG_USER: `Store the user with each invoice and payment, and refuse an amount of 0 or less. ${bookOnce}`,
  CHANGED_LATER:
    "Store that a payment has been booked, so that no later request or start books it again.",
  DEPOSIT_CANCELED:
    "Treat an invoice as your own only if it equals the payment request that you have stored, because another node can use the same hash. Call CancelInvoice only after you have reserved the payer's funds.",
  STEP_FAILED:
    "Read the error, and the calls that failed. Turn off your app's rate limits, and let it accept deposits of up to 15,000 sat and withdrawals of up to 10,000.",
} as const;

/** Returns the fix for the mistake that the amounts and the lab's observations point to. */
export function chooseFix({ code, sats = 0 }: Problem, evidence: Evidence): string {
  const hasMissed = evidence.missedEvents.length > 0;
  if (code === "APP_LOSES") return explainExcess(sats, evidence);
  if (code === "USERS_LOSE") return hasMissed ? usualFixes.catchUp : explainLoss(sats, evidence);
  if (code !== "NOT_CREDITED") return fixes[code];
  const advice = "If your app is just slow, raise settings.sweep.patience.";
  return hasMissed
    ? `lnd has not told your app of the payment. Subscribe to invoices, or poll each one until it is SETTLED or CANCELED. ${advice}`
    : `lnd has told your app of the payment. Credit the sum of the SETTLED HTLCs once the invoice is SETTLED or CANCELED. ${advice}`;
}

function explainExcess(sats: number, { invoices, fees }: Evidence): string {
  const paid = invoices.filter(({ isSettled }) => isSettled);
  const routingSats = round(sum(paid.map(({ routingFeeSats = 0 }) => routingFeeSats)));
  const withdrawalFees = paid.map(({ sats, routingFeeSats = 0 }) =>
    fees.charge({ kind: "withdrawal", sats, routingFeeSats, isTransfer: false }),
  );
  const depositFees = invoices.flatMap(({ receivedSats: sats }) =>
    sats > 0 ? fees.charge({ kind: "deposit", sats, routingFeeSats: 0, isTransfer: false }) : [],
  );
  const declared = [withdrawalFees, depositFees, [...withdrawalFees, ...depositFees]].map(sum);
  // The app may have rounded against its user as well.
  if (declared.some((feeSats) => feeSats >= 1 && Math.abs(sats - feeSats) < 1))
    return "Charge the fee that settings.feeSats declares, on every path that books a payment.";
  if (sats === routingSats) return "Charge the payer fee_msat, which lnd reports with the payment.";
  if (sats < Math.max(1, paid.length))
    return "Count in millisatoshis, or round credits down and debits up.";
  return bookOnce;
}

function explainLoss(sats: number, { invoices }: Evidence): string {
  if (invoices.some((each) => round(each.receivedSats - each.sats) === sats))
    return "Credit the sum of the SETTLED HTLCs, and not the amount that the invoice asks for.";
  if (invoices.some((each) => each.isReportedPaid && each.receivedSats > 0))
    return "Call CancelInvoice before you pay an own invoice in your books, and refuse one that is SETTLED or has preimage_released.";
  const unpaid = invoices.filter((each) => each.payers.length > 0 && !each.isSettled);
  if (unpaid.some((each) => !each.isReportedPaid && sats >= each.sats))
    return "Return the whole reserve when a withdrawal fails or is refused, on every path.";
  if (invoices.some((each) => each.sats > 0 && sats >= each.sats)) return bookOnce;
  const declare = "If the amount is your own fee, declare it in settings.feeSats.";
  if (invoices.every(({ payers }) => payers.length === 0))
    return `Credit the sum of the SETTLED HTLCs. ${declare}`;
  return `Return the unused part of the fee reserve, on every path that books a payment. ${declare}`;
}
