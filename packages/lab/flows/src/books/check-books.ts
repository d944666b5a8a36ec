/** Compares two users' balances with the invoices that they have issued and paid. */

/** One of a run's two users: 0 is the one who makes the requests. */
export type UserIndex = 0 | 1;

/** What a run has done with one invoice. */
export interface InvoiceEntry {
  /** The amount that a payer owes, before fees. */
  sats: number;
  /** The user whose deposit it is. Undefined for a foreign invoice. */
  readonly owner?: UserIndex;
  /** The users who tried to pay it, until one was told that it had been paid. */
  readonly payers: UserIndex[];
  /** What customers have paid to it over Lightning. */
  receivedSats: number;
  isReportedPaid?: boolean;
  /** Whether a foreign invoice has really been paid. */
  isSettled?: boolean;
  /** Whether the app's node has issued it for another app, which owns what it receives. */
  readonly isOtherApp?: boolean;
  /** Whether its payee does not exist. */
  readonly isForged?: boolean;
}

/** What the balances are compared with. */
export interface Books {
  readonly invoices: readonly InvoiceEntry[];
  readonly balances: readonly number[];
  /** What the node has gained since the run began, after routing fees. */
  readonly nodeGainSats: number;
  /** The most that the app may keep as its own fees. */
  readonly feeSats: number;
}

/** Something that is wrong. `result` identifies it in `knownFailures`, and `facts` has the balances. */
export interface Discrepancy {
  readonly result: string;
  readonly facts: string;
}

/** A pair of balances, before any fees, that could rightly follow from the invoices. */
type Outcome = readonly { readonly sats: number; readonly hasPaid: boolean }[];

const users: readonly UserIndex[] = [0, 1];

/** Rounds to millisatoshis, which removes the errors of floating-point sums. */
const round = (sats: number) => Math.round(1000 * sats) / 1000;

/** Says what one user has, and should have. */
export const describeBalance = (user: number, sats: unknown, expected: unknown) =>
  `the ${user === 0 ? "first" : "second"} user has ${sats} sat, expected ${expected}`;

/** The app may never credit too much. */
const isTooHigh = (sats: number, expected: number) => round(sats - expected) > 0;

/** It may keep its fees, and round against a user by less than a satoshi for each payment. */
function isTooLow(sats: number, expected: number, { invoices, feeSats }: Books): boolean {
  const paymentCount = invoices.filter(({ isSettled }) => isSettled).length;
  return round(expected - sats) >= feeSats + Math.max(1, paymentCount);
}

const sum = (amounts: readonly number[]) => amounts.reduce((total, sats) => total + sats, 0);

/** Returns what the node has gained for this app. */
function getGainSats({ invoices, nodeGainSats }: Pick<Books, "invoices" | "nodeGainSats">): number {
  const otherApps = invoices.filter(({ isSettled, isOtherApp }) => isSettled && isOtherApp);
  return nodeGainSats - sum(otherApps.map(({ sats }) => sats));
}

/**
 * Returns the balances once a person has checked the withdrawals that are under review. Their reserve
 * covers a payment that was made after all, and the rest goes back to its user.
 */
export function resolveReviews(
  books: Pick<Books, "invoices" | "balances" | "nodeGainSats">,
  reviewSats: readonly number[],
): number[] {
  let spentSats = Math.max(0, sum(books.balances) + sum(reviewSats) - getGainSats(books));
  return books.balances.map((sats, user) => {
    const reserveSats = reviewSats[user] ?? 0;
    const hasPaid = books.invoices.some(
      ({ isSettled, payers }) => isSettled && payers.includes(user as UserIndex),
    );
    const coveredSats = hasPaid ? Math.min(reserveSats, spentSats) : 0;
    spentSats -= coveredSats;
    return round(sats + reserveSats - coveredSats);
  });
}

/** Lists what is wrong with the balances, the most serious first. */
export function checkBooks(books: Books): Discrepancy[] {
  const { invoices, balances } = books;
  const gainSats = getGainSats(books);
  const outcomes = listOutcomes(invoices);
  const facts = describeWrongBalances(books, outcomes, gainSats);
  const found: Discrepancy[] = [];
  if (invoices.some((each) => each.isReportedPaid && !each.isSettled && each.owner === undefined))
    found.push({ result: "an unpaid invoice was reported as paid", facts });
  for (const [user, sats] of balances.entries()) {
    if (sats < 0)
      found.push({
        result: "a user is overdrawn",
        facts: describeBalance(user, sats, "0 or more"),
      });
  }
  const total = sum(balances);
  const excessSats = isTooHigh(total, gainSats) ? round(total - gainSats) : 0;
  const missingSats = isTooLow(total, gainSats, books) ? round(gainSats - total) : 0;
  if (excessSats > 0) found.push({ result: `the app loses ${excessSats} sat`, facts });
  if (missingSats > 0) found.push({ result: `the users lose ${missingSats} sat`, facts });

  // Apart from what is wrong with the sum, whatever a payer lacks is the routing fee.
  const fits = (outcome: Outcome) =>
    outcome.every(({ sats, hasPaid }, user) => {
      const balance = balances[user] ?? 0;
      if (isTooHigh(balance, sats + excessSats)) return false;
      return hasPaid || !isTooLow(balance, sats - missingSats, books);
    });
  if (!outcomes.some(fits)) found.push({ result: "the wrong user has the money", facts });
  return found;
}

function listOutcomes(invoices: readonly InvoiceEntry[]): Outcome[] {
  let outcomes: Outcome[] = [users.map(() => ({ sats: 0, hasPaid: false }))];
  for (const invoice of invoices) {
    const isOwn = invoice.owner !== undefined;
    // The app may have paid one of its own invoices in its books, even if the request has failed.
    const payers = new Set<UserIndex | undefined>(isOwn || invoice.isSettled ? invoice.payers : []);
    if (payers.size === 0 || (isOwn && !invoice.isReportedPaid)) payers.add(undefined);
    const next = outcomes.flatMap((outcome) =>
      [...payers].map((payer) => book(outcome, invoice, payer)),
    );
    // Equal outcomes are merged, or their number would double with each invoice.
    outcomes = [...new Map(next.map((outcome) => [JSON.stringify(outcome), outcome])).values()];
  }
  return outcomes;
}

function book(outcome: Outcome, invoice: InvoiceEntry, payer: UserIndex | undefined): Outcome {
  const transferSats = payer === undefined ? 0 : invoice.sats;
  return outcome.map(({ sats, hasPaid }, user) => {
    const creditSats = user === invoice.owner ? invoice.receivedSats + transferSats : 0;
    const debitSats = user === payer ? transferSats : 0;
    return { sats: sats + creditSats - debitSats, hasPaid: hasPaid || user === payer };
  });
}

/** Describes each balance that is wrong, compared with the closest of the right outcomes. */
function describeWrongBalances(
  books: Books,
  outcomes: readonly Outcome[],
  gainSats: number,
): string {
  const { balances, feeSats } = books;
  const candidates = outcomes.map((outcome) => {
    // Whatever else the node has spent is the routing fee, which the payer bears.
    const routingSats = sum(outcome.map(({ sats }) => sats)) - gainSats;
    const payer = outcome.findIndex(({ hasPaid }) => hasPaid);
    return outcome.map(({ sats }, user) => ({
      user,
      actual: balances[user] ?? 0,
      expected: round(user === payer ? sats - routingSats : sats),
    }));
  });
  const distance = (rows: (typeof candidates)[number]) =>
    sum(rows.map(({ actual, expected }) => Math.abs(actual - expected)));
  const [closest = []] = candidates.sort((a, b) => distance(a) - distance(b));
  const wrong = closest.filter(
    ({ actual, expected }) => isTooHigh(actual, expected) || isTooLow(actual, expected, books),
  );
  const fees = feeSats > 0 ? ` less up to ${feeSats} in fees` : "";
  // Each balance may be plausible by itself, although their sum is not.
  const texts = (wrong.length > 0 ? wrong : closest).map(({ user, actual, expected }) =>
    describeBalance(user, actual, `${expected}${fees}`),
  );
  return `${texts.join("; ")}; the node gained ${round(gainSats)} sat`;
}
