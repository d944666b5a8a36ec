import type { Lab } from "@leaderlab/lab-core";
import type { CheckedUser } from "./operations.ts";

/**
 * One operation of a wallet. Afterwards, the balances of its two users must match what they have
 * been paid and have paid.
 *
 * @example
 * const flow = {
 *   async run({ user, createInvoice }) {
 *     await user.withdraw(await createInvoice(1000));
 *     await user.withdraw(await createInvoice(2000));
 *   },
 * };
 */
export interface Flow<Steps = FlowSteps> {
  /** Takes the flow's steps. It may throw after a fault, but an error without one fails the flow. */
  run(steps: Steps): unknown;
  /** How many of the two users start with funds: `user` with 10,000 sat, and `other` with 8,000. Default: 1. */
  readonly funded?: 0 | 1 | 2;
  /** Whether the flow is repeated with a fault at every step. Default: only with `SWEEP=all`. */
  readonly sweep?: boolean;
}

/** What a flow can do. The balances are checked against these steps, so create and pay invoices only through them. */
export interface FlowSteps {
  /** A new user. */
  readonly user: CheckedUser;
  /** A second new user. */
  readonly other: CheckedUser;
  /** Creates an invoice of another node. With 0 sat, it has no amount. */
  createInvoice(sats: number, terms?: InvoiceTerms): Promise<string>;
  /**
   * Lets a customer pay an invoice that `deposit` has returned, with its own amount or with `sats`,
   * and waits until the user's balance has changed.
   */
  pay(invoice: string, sats?: number): Promise<void>;
  /** Kills your app, awaits `whileDown`, and starts your app again. */
  restartApp(whileDown?: () => unknown): Promise<void>;
  /** The running lab, for steps such as `lab.counterparty.settleInvoice`. */
  readonly lab: Lab;
}

/** The options of `createInvoice`. */
export interface InvoiceTerms {
  /** Whether the payee accepts the payment, keeps it pending or rejects it. Default: `settle`. */
  readonly outcome?: "settle" | "hold" | "fail";
  readonly expirySeconds?: number;
  /** What the only route to the payee costs. Default: 5.5. */
  readonly routingFeeSats?: number;
}
