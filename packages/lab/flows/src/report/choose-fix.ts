import { usualFixes } from "@leaderlab/lab-core";
import { listDone, type Movement } from "../books/movement.ts";
import { chargeFees, round, sum } from "../books/outcomes.ts";
import type { Problem } from "../model/problem.ts";
import type { Fees } from "../model/settings.ts";

/** What the lab has seen of the run that has failed. */
export interface Evidence {
  readonly movements: readonly Movement[];
  readonly fees: Fees;
  readonly missedEvents: readonly unknown[];
}

const bookOnce =
  "Book each payment once, whichever request or task learns of its outcome first. Change its state and the balance in one transaction, and read neither before a call of lnd to write it afterwards.";

export const unlock =
  "Release a user's lock and clear the pending state on every path, also after an error, and at startup.";

const fixes = {
  UNPAID_REPORTED_PAID:
    "Report a withdrawal as paid only for the status SUCCEEDED. A call that returns can still carry a failure, and an invoice that is already being paid can still fail.",
  NOT_SENT: usualFixes.spendOnce,
  OVERDRAWN:
    "Check the balance and reserve the amount plus the fee limit in one transaction, before you pay. Give lnd exactly that limit, in the right unit.",
  WRONG_USER: `Store the user with each invoice and payment, and refuse an amount of 0 or less. ${bookOnce}`,
  CHANGED_LATER:
    "Store that a payment has been booked, so that no later request or start books it again.",
  DEPOSIT_CANCELED:
    "Treat an invoice as your own only if it equals the payment request that you have stored, because another node can use the same hash. Call CancelInvoice only after you have reserved the payer's funds.",
  FUNDS_LOCKED: unlock,
  PAID_TOO_MUCH:
    "Check the amount, and mark the link, trade or withdrawal as used in one transaction, before you call lnd.",
  WRONG_STATUS: usualFixes.awaitFinalInvoice,
  STILL_HELD: usualFixes.resolveHold,
  UNAUTHORIZED: "Check the user's role in the trade in every request.",
  STEP_FAILED:
    "Read the error, and the calls that failed. Turn off your app's rate limits, and let it accept the amounts in the steps.",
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

function explainExcess(sats: number, { movements, fees }: Evidence): string {
  const paid = listDone(movements, "withdrawal");
  const routingSats = round(sum(paid.map(({ routingFeeSats = 0 }) => routingFeeSats)));
  const withdrawalFees = paid.map((each) => chargeFees(each, fees).payerSats);
  const depositFees = listDone(movements, "deposit").map(
    (each) => chargeFees(each, fees).payeeSats,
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

function explainLoss(sats: number, { movements }: Evidence): string {
  const deposits = listDone(movements, "deposit");
  const payments = movements.filter(({ kind }) => kind !== "deposit");
  if (deposits.some((each) => round(each.sats - (each.requestedSats ?? each.sats)) === sats))
    return "Credit the sum of the SETTLED HTLCs, and not the amount that the invoice asks for.";
  const isPaidTwice = (payment: Movement) =>
    deposits.some((each) => each.payee === payment.payee && each.requestedSats === payment.sats);
  if (payments.some((each) => each.isReportedPaid && isPaidTwice(each)))
    return "Call CancelInvoice before you pay an own invoice in your books, and refuse one that is SETTLED or has preimage_released.";
  if (payments.some((each) => each.state !== "done" && !each.isReportedPaid && sats >= each.sats))
    return "Return the whole reserve when a withdrawal fails or is refused, on every path.";
  if (movements.some((each) => each.sats > 0 && sats >= each.sats)) return bookOnce;
  const declare = "If the amount is your own fee, declare it in settings.feeSats.";
  if (payments.length === 0) return `Credit the sum of the SETTLED HTLCs. ${declare}`;
  return `Return the unused part of the fee reserve, on every path that books a payment. ${declare}`;
}
