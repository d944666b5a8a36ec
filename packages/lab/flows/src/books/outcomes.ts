/** Derives the balances that could rightly follow from a list of invoices. */
import type { Fees } from "../model/settings.ts";

/** What has been done with one invoice. A user is given by index. */
export interface InvoiceEntry {
  /** The amount that a payer owes, before fees. */
  sats: number;
  /** The user whose deposit it is. Undefined for a foreign invoice. */
  readonly owner?: number;
  /** The users who tried to pay it, until one was told that it had been paid. */
  readonly payers: number[];
  /** What customers have paid to it over Lightning. */
  receivedSats: number;
  /** The amount of a customer's payment that a fault has interrupted, until the invoice is settled. */
  interruptedSats?: number | undefined;
  /** What it costs the app's node to pay a foreign invoice. */
  readonly routingFeeSats?: number;
  isReportedPaid?: boolean;
  /** Whether a foreign invoice has really been paid. */
  isSettled?: boolean;
  /** Whether the app's node has issued it for another app, which owns what it receives. */
  readonly isOtherApp?: boolean;
  /** Whether it was canceled after its preimage was released, so that it must not be paid again. */
  isSpent?: boolean;
  /** Whether its payee does not exist. */
  readonly isForged?: boolean;
}

/** Each user's balance, and what the app has charged in all. */
export interface Outcome {
  readonly accounts: readonly { readonly sats: number; readonly hasPaid: boolean }[];
  readonly feeSats: number;
}

/** Rounds to millisatoshis, which removes the errors of floating-point sums. */
export const round = (sats: number) => Math.round(1000 * sats) / 1000;

export const sum = (amounts: readonly number[]) => amounts.reduce((total, sats) => total + sats, 0);

/** There are several outcomes if it is open who has paid an invoice, or whether a transfer was booked. */
export function listOutcomes(
  invoices: readonly InvoiceEntry[],
  userCount: number,
  charge: Fees["charge"],
): Outcome[] {
  const accounts = Array.from({ length: userCount }, () => ({ sats: 0, hasPaid: false }));
  let outcomes: Outcome[] = [{ accounts, feeSats: 0 }];
  for (const invoice of invoices) {
    const isOwn = invoice.owner !== undefined;
    // The app may have paid one of its own invoices in its books, even if the request has failed.
    const mayBePaid = isOwn ? !invoice.isSpent : invoice.isSettled;
    const payers = new Set<number | undefined>(mayBePaid ? invoice.payers : []);
    if (payers.size === 0 || (isOwn && !invoice.isReportedPaid)) payers.add(undefined);
    const next = outcomes.flatMap((outcome) =>
      [...payers].map((payer) => book(outcome, invoice, payer, charge)),
    );
    // Equal outcomes are merged, or their number would double with each invoice.
    outcomes = [...new Map(next.map((outcome) => [JSON.stringify(outcome), outcome])).values()];
  }
  return outcomes;
}

function book(
  outcome: Outcome,
  { sats, owner, receivedSats, routingFeeSats = 0 }: InvoiceEntry,
  payer: number | undefined,
  charge: Fees["charge"],
): Outcome {
  const paidSats = payer === undefined ? 0 : sats;
  const isTransfer = owner !== undefined;
  const chargeDeposit = (sats: number, isTransfer: boolean) =>
    sats > 0 ? charge({ kind: "deposit", sats, routingFeeSats: 0, isTransfer }) : 0;
  const payerFeeSats =
    paidSats > 0 ? charge({ kind: "withdrawal", sats, routingFeeSats, isTransfer }) : 0;
  const ownerFeeSats = isTransfer
    ? chargeDeposit(receivedSats, false) + chargeDeposit(paidSats, true)
    : 0;
  return {
    accounts: outcome.accounts.map((account, user) => {
      const creditSats = user === owner ? receivedSats + paidSats - ownerFeeSats : 0;
      const debitSats = user === payer ? paidSats + routingFeeSats + payerFeeSats : 0;
      const hasPaid = account.hasPaid || user === payer;
      return { sats: round(account.sats + creditSats - debitSats), hasPaid };
    }),
    feeSats: round(outcome.feeSats + payerFeeSats + ownerFeeSats),
  };
}
