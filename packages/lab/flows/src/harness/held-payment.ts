import { poll } from "@leaderlab/clock";
import type { CheckedUser } from "../model/operations.ts";
import { defaultPatienceMs } from "../model/settings.ts";
import type { Context } from "./context.ts";
import { clock, mayFail } from "./real-time.ts";

/** How the payee ends a payment that it holds. */
export type Release = "settleInvoice" | "cancelInvoice";

/** How long to wait for a payment to arrive. */
export interface Arrival {
  /** How long it may take once the user's request has ended. Default: 0. */
  readonly graceMs?: number;
  /** Default: the patience. */
  readonly timeoutMs?: number;
}

/** A withdrawal to a hold invoice. */
export interface HeldPayment {
  /** Whether the payment has reached its payee. */
  readonly hasArrived: boolean;
  /** Resolves when the user's request has ended. */
  readonly request: Promise<void>;
  /** Ends the payment. If it has not arrived by now, the invoice is canceled. */
  release(how: Release): Promise<void>;
}

/** Withdraws to a hold invoice, and waits until the payment has arrived or the app has refused it. */
export async function startHeldPayment(
  { lab, app, settings }: Context,
  user: CheckedUser,
  invoice: string,
  { graceMs = 0, timeoutMs = settings.patienceMs ?? defaultPatienceMs }: Arrival = {},
): Promise<HeldPayment> {
  const { counterparty } = lab;
  let endMs = Number.POSITIVE_INFINITY;
  const request = mayFail(user.withdraw(invoice)).then(() => {
    endMs = clock.now() + graceMs;
  });
  const isHeld = async () => (await counterparty.lookupInvoice(invoice)).state === "held";
  const options = { timeoutMs, intervalMs: 10, signal: app.signal };
  await poll(clock, () => clock.now() >= endMs || isHeld(), options);
  return {
    hasArrived: await isHeld(),
    request,
    release: async (how) =>
      void (await counterparty[(await isHeld()) ? how : "cancelInvoice"](invoice)),
  };
}
