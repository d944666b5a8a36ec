/** Deposits that are overpaid, expire, or arrive while the app is down. */
import { type Lab, usualFixes } from "@leaderlab/lab-core";
import { callNode, listAppCalls } from "../harness/flow-lab.ts";
import { clock } from "../harness/real-time.ts";
import type { StandardFlow, Steps } from "../harness/steps.ts";

const expirySeconds = 3;
/** How long a flow waits for an expiry that the app has chosen itself. */
export const maxWaitSeconds = 15;

export const depositFlows: Readonly<Record<string, StandardFlow>> = {
  "overpaid deposit": {
    funded: 0,
    run: async ({ user, pay }) => pay(await user.deposit(10_000), 15_000),
  },
  // The invoice expires during each fault.
  "deposit that expires": { funded: 0, outageMs: 3500, run: depositBriefly },
  "deposits while the app is down": {
    sweep: false,
    run: depositWhileDown,
    explain: explainReplay,
  },
  "deposit that is paid and expires while the app is down": {
    funded: 0,
    sweep: false,
    run: expireWhileDown,
  },
};

/** Asks for a deposit that expires soon. Returns undefined unless it does so within `limitSeconds`. */
export async function askForBriefInvoice(
  { user, lab, mayRefuse, notes }: Steps,
  limitSeconds: number,
) {
  const invoice = await mayRefuse(user.deposit(10_000, { expirySeconds }));
  if (invoice === undefined) return undefined;
  const { expiry } = await callNode<{ expiry: string }>(lab, "bob", `/v1/payreq/${invoice}`);
  if (Number(expiry) <= limitSeconds)
    return { invoice, endMs: clock.now() + 1000 * Number(expiry) };
  notes.skipReason = `the app chose an expiry of ${expiry} s, and the flow waits for at most ${limitSeconds} s`;
  return undefined;
}

async function depositBriefly(steps: Steps): Promise<void> {
  const brief = await askForBriefInvoice(steps, expirySeconds);
  if (brief) await payInTime(steps, brief.invoice);
}

/** After a fault that has outlasted the invoice, it is fine that the payment fails. */
async function payInTime({ send, notes }: Steps, invoice: string): Promise<void> {
  await send(invoice).catch(() => {
    notes.skipReason = "the invoice could not be paid before it expired";
  });
}

async function expireWhileDown(steps: Steps): Promise<void> {
  const { restartApp, signal } = steps;
  const brief = await askForBriefInvoice(steps, maxWaitSeconds);
  if (brief === undefined) return;
  await restartApp(async () => {
    await payInTime(steps, brief.invoice);
    await clock.sleep(Math.max(0, brief.endMs - clock.now()), signal);
  });
}

/**
 * Pays the newest invoice first. The lab replays paid invoices in the order of their creation, so
 * each has a lower settle index than the one before. The user's funding has given the app an index.
 */
async function depositWhileDown({ user, other, send, restartApp }: Steps): Promise<void> {
  const invoices = [await user.deposit(1000), await other.deposit(2000), await user.deposit(4000)];
  await restartApp(async () => {
    for (const invoice of invoices.toReversed()) await send(invoice);
  });
}

async function explainReplay(lab: Lab) {
  const [call] = await listAppCalls(lab, { method: "SubscribeInvoices", limit: 1 });
  const settleIndex = Number(Object(call?.request).settle_index ?? 0);
  if (settleIndex === 0) return {};
  return {
    facts: `Your app asked for a replay from settle_index ${settleIndex}. As with native SQL, lnd sent it in the order of creation, which had the highest index first.`,
    fix: usualFixes.catchUp,
  };
}
