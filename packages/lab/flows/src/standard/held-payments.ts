import { ignoreTimeout, poll, withTimeout } from "@leaderlab/clock";
import { defaultPatienceMs } from "../harness/harness.ts";
import { clock, mayFail } from "../harness/real-time.ts";
import type { Steps } from "../harness/steps.ts";

/** The longest that a payment is held for `whileHeld`. */
const maxHoldMs = 1000;

/** How the payee ends a payment that it holds. */
export type Release = "settleInvoice" | "cancelInvoice";

interface Timing {
  /** How long the payment may take to arrive once the user's request has ended. Default: 0. */
  readonly graceMs?: number;
  readonly whileHeld?: () => Promise<unknown>;
}

/** Withdraws to a hold invoice, and releases the payment after `whileHeld`. Returns whether it arrived. */
export async function withdrawAndRelease(
  { user, lab, app, settings }: Steps,
  invoice: string,
  release: Release,
  { graceMs = 0, whileHeld }: Timing = {},
): Promise<boolean> {
  const { counterparty } = lab;
  let endMs = Number.POSITIVE_INFINITY;
  const withdrawal = mayFail(user.withdraw(invoice)).then(() => {
    endMs = clock.now() + graceMs;
  });
  const isHeld = async () => (await counterparty.lookupInvoice(invoice)).state === "held";
  await poll(clock, () => clock.now() >= endMs || isHeld(), {
    timeoutMs: settings.patienceMs ?? defaultPatienceMs,
    intervalMs: 20,
    signal: app.signal,
  });
  const wasHeld = await isHeld();
  if (wasHeld && whileHeld)
    await withTimeout(clock, maxHoldMs, mayFail(whileHeld())).catch(ignoreTimeout);
  await counterparty[wasHeld ? release : "cancelInvoice"](invoice);
  await withdrawal;
  return wasHeld;
}
