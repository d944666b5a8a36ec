/** Compares users' balances with the money that they have received and paid. */
import type { Problem } from "../model/problem.ts";
import type { Fees } from "../model/settings.ts";
import { listDone, type Movement } from "./movement.ts";
import { listOutcomes, type Outcome, round, sum } from "./outcomes.ts";

/** What the balances are compared with. */
export interface Books {
  /** What the report calls each user, such as "the first user". */
  readonly names: readonly string[];
  readonly movements: readonly Movement[];
  readonly balances: readonly number[];
  /** What the node has gained for these users, after routing fees. */
  readonly nodeGainSats: number;
  readonly fees: Fees;
}

/** Says what one user has, and should have. */
export const describeBalance = (name: unknown, sats: unknown, expected: unknown) =>
  `${name} has ${sats} sat, expected ${expected}`;

/** The app may never credit too much. */
const isTooHigh = (sats: number, expected: number) => round(sats - expected) > 0;

/** It may keep its fees, and round against a user by less than a satoshi for each payment. */
function isTooLow(sats: number, expected: number, books: Books): boolean {
  const paymentCount = listDone(books.movements, "withdrawal").length;
  return round(expected - sats) >= getFeeLimitSats(books) + Math.max(1, paymentCount);
}

/** The declared limit is for two deposits of 18,000 sat in all and a withdrawal of 3,000, so more raises it. */
function getFeeLimitSats({ movements, fees }: Books): number {
  const withdrawals = movements.filter(({ kind }) => kind !== "deposit");
  const paid = withdrawals.filter(({ state }) => state !== "void");
  const deposits = listDone(movements, "deposit").map(({ sats }) => sats);
  const scale = Math.max(
    1,
    sum(deposits) / 18_000,
    deposits.length / 2,
    sum(paid.map(({ sats }) => sats)) / 3000,
    withdrawals.length,
  );
  return fees.limitSats * Math.ceil(scale);
}

const listRightOutcomes = ({ movements, balances, fees }: Books) =>
  listOutcomes(movements, balances.length, fees);

/**
 * Returns the balances once a person has checked the withdrawals that are under review. Their reserve
 * covers a payment that was made after all, and the rest goes back to its user.
 */
export function resolveReviews(books: Books, reviewSats: readonly number[]): number[] {
  const owedSats =
    books.nodeGainSats - Math.min(...listRightOutcomes(books).map(({ feeSats }) => feeSats));
  let spentSats = Math.max(0, sum(books.balances) + sum(reviewSats) - owedSats);
  return books.balances.map((sats, user) => {
    const reserveSats = reviewSats[user] ?? 0;
    const hasPaid = listDone(books.movements, "withdrawal").some(({ payers }) =>
      payers.includes(user),
    );
    const coveredSats = hasPaid ? Math.min(reserveSats, spentSats) : 0;
    spentSats -= coveredSats;
    return round(sats + reserveSats - coveredSats);
  });
}

/** Lists what is wrong with the balances, the most serious first. */
export function checkBooks(books: Books): Problem[] {
  const { names, movements, balances } = books;
  const [closest] = listRightOutcomes(books)
    .map((outcome) => compare(books, outcome))
    .sort((a, b) => a.problems.length - b.problems.length || a.distanceSats - b.distanceSats);
  const { facts = "", problems = [] } = closest ?? {};
  const found: Problem[] = [];
  const unpaid = movements.find(
    ({ kind, state, isReportedPaid }) =>
      kind === "withdrawal" && state === "void" && isReportedPaid,
  );
  if (unpaid) found.push({ code: unpaid.isOnChain ? "NOT_SENT" : "UNPAID_REPORTED_PAID", facts });
  for (const [user, sats] of balances.entries()) {
    if (sats < 0)
      found.push({ code: "OVERDRAWN", facts: describeBalance(names[user], sats, "0 or more") });
  }
  return [...found, ...problems];
}

/** Compares the balances with one of the outcomes that would be right. */
function compare(books: Books, outcome: Outcome) {
  const { names, balances, nodeGainSats: gainSats } = books;
  const [total, owedSats] = [sum(balances), gainSats - outcome.feeSats];
  const excessSats = isTooHigh(total, owedSats) ? round(total - owedSats) : 0;
  const missingSats = isTooLow(total, owedSats, books) ? round(owedSats - total) : 0;
  // Whatever else the node has spent is a further routing fee, which the payer bears.
  const routingSats = sum(outcome.accounts.map(({ sats }) => sats)) - owedSats;
  const payer = outcome.accounts.findIndex(({ hasPaid }) => hasPaid);
  const rows = outcome.accounts.map(({ sats, hasPaid }, user) => {
    const actual = balances[user] ?? 0;
    const expected = round(user === payer ? sats - routingSats : sats);
    // Apart from what is wrong with the sum, only a payer may lack something.
    const fits =
      !isTooHigh(actual, sats + excessSats) &&
      (hasPaid || !isTooLow(actual, sats - missingSats, books));
    const isWrong = isTooHigh(actual, expected) || isTooLow(actual, expected, books);
    return { name: names[user], actual, expected, fits, isWrong };
  });

  const limitSats = getFeeLimitSats(books);
  const fees = limitSats > 0 ? ` less up to ${limitSats} in fees` : "";
  // Each balance may be plausible by itself, although their sum is not.
  const wrong = rows.filter(({ isWrong }) => isWrong);
  const texts = (wrong.length > 0 ? wrong : rows).map(({ name, actual, expected }) =>
    describeBalance(name, actual, `${expected}${fees}`),
  );
  const kept = outcome.feeSats ? `, and your declared fees come to ${round(outcome.feeSats)}` : "";
  const facts = `${texts.join("; ")}; the node gained ${round(gainSats)} sat${kept}`;
  const problems: Problem[] = [];
  if (excessSats > 0) problems.push({ code: "APP_LOSES", sats: excessSats, facts });
  if (missingSats > 0) problems.push({ code: "USERS_LOSE", sats: missingSats, facts });
  if (!rows.every(({ fits }) => fits)) problems.push({ code: "WRONG_USER", facts });
  const distanceSats = sum(rows.map(({ actual, expected }) => Math.abs(actual - expected)));
  return { problems, facts, distanceSats };
}
