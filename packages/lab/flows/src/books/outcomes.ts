/** Derives the balances that could rightly follow from a list of movements. */
import type { Fees } from "../model/settings.ts";
import type { Movement } from "./movement.ts";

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
  movements: readonly Movement[],
  userCount: number,
  fees: Fees,
): Outcome[] {
  const accounts = Array.from({ length: userCount }, () => ({ sats: 0, hasPaid: false }));
  let outcomes: Outcome[] = [{ accounts, feeSats: 0 }];
  for (const movement of movements.filter(({ state }) => state !== "void")) {
    const payers = movement.kind === "deposit" ? [undefined] : [...new Set(movement.payers)];
    const next = outcomes.flatMap((outcome) => [
      ...payers.map((payer) => book(outcome, movement, payer, fees)),
      ...(movement.state === "undecided" ? [outcome] : []),
    ]);
    // Equal outcomes are merged, or their number would double with each movement.
    outcomes = [...new Map(next.map((outcome) => [JSON.stringify(outcome), outcome])).values()];
  }
  return outcomes;
}

/** Returns what the app charges a movement's payer and its payee. */
export function chargeFees(movement: Movement, { charge }: Fees) {
  const { kind, sats, routingFeeSats = 0, isOnChain = false } = movement;
  const common = { sats, isOnChain, isTransfer: kind === "transfer" };
  const [hasPayer, hasPayee] = [sats > 0 && kind !== "deposit", sats > 0 && kind !== "withdrawal"];
  return {
    payerSats: hasPayer ? charge({ kind: "withdrawal", routingFeeSats, ...common }) : 0,
    payeeSats: hasPayee ? charge({ kind: "deposit", routingFeeSats: 0, ...common }) : 0,
  };
}

function book(
  outcome: Outcome,
  movement: Movement,
  payer: number | undefined,
  fees: Fees,
): Outcome {
  const { sats, payee, routingFeeSats = 0 } = movement;
  const { payerSats, payeeSats } = chargeFees(movement, fees);
  return {
    accounts: outcome.accounts.map((account, user) => {
      const creditSats = user === payee ? sats - payeeSats : 0;
      const debitSats = user === payer ? sats + routingFeeSats + payerSats : 0;
      const hasPaid = account.hasPaid || user === payer;
      return { sats: round(account.sats + creditSats - debitSats), hasPaid };
    }),
    feeSats: round(outcome.feeSats + payerSats + payeeSats),
  };
}
