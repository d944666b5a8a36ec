/** Deposits that are overpaid, expire, or arrive while the app is down. */
import { type Lab, usualFixes } from "@leaderlab/lab-core";
import { callPeer } from "../harness/flow-lab.ts";
import { clock, mayFail } from "../harness/real-time.ts";
import type { StandardFlow, Steps } from "../harness/steps.ts";

const expirySeconds = 3;

export const depositFlows: Readonly<Record<string, StandardFlow>> = {
  "overpaid deposit": {
    funded: 0,
    run: async ({ user, pay }) => pay(await user.deposit(10_000), 15_000),
  },
  // The invoice expires during each fault.
  "deposit that expires": { funded: 0, outageMs: 3500, run: depositBriefly },
  "deposits while the app is down": {
    sweep: false,
    feeFactor: 2,
    run: depositWhileDown,
    explain: explainReplay,
  },
  "deposit that is paid and expires while the app is down": {
    funded: 0,
    sweep: false,
    run: expireWhileDown,
  },
};

/** Returns whether an invoice has the short expiry that the app was asked for. */
async function expiresSoon({ lab, skipSweep }: Steps, invoice: string): Promise<boolean> {
  const { expiry } = await callPeer<{ expiry: string }>(lab, "bob", `/v1/payreq/${invoice}`);
  if (Number(expiry) <= expirySeconds) return true;
  skipSweep("the invoice does not have the expirySeconds that were asked for");
  return false;
}

async function depositBriefly(steps: Steps): Promise<void> {
  const invoice = await steps.mayRefuse(steps.user.deposit(10_000, { expirySeconds }));
  if (invoice === undefined) return;
  await mayFail(steps.send(invoice));
  await expiresSoon(steps, invoice);
}

async function expireWhileDown(steps: Steps): Promise<void> {
  const { user, app, send, mayRefuse, skipSweep } = steps;
  const invoice = await mayRefuse(user.deposit(10_000, { expirySeconds }));
  const expiryMs = clock.now() + 1000 * expirySeconds;
  if (invoice === undefined || !(await expiresSoon(steps, invoice))) return;
  await whileDown(app, async () => {
    await send(invoice).catch(() => skipSweep("the invoice could not be paid before it expired"));
    await clock.sleep(Math.max(0, expiryMs - clock.now()), app.signal);
  });
}

async function whileDown(app: Steps["app"], act: () => Promise<void>): Promise<void> {
  await app.kill();
  try {
    await act();
  } finally {
    await app.start();
  }
}

/**
 * Pays the newest invoice first. The lab replays paid invoices in the order of their creation, so
 * each has a lower settle index than the one before. The user's funding has given the app an index.
 */
async function depositWhileDown({ user, other, send, app }: Steps): Promise<void> {
  const invoices = [await user.deposit(1000), await other.deposit(2000), await user.deposit(4000)];
  await whileDown(app, async () => {
    for (const invoice of invoices.toReversed()) await send(invoice);
  });
}

async function explainReplay(lab: Lab): Promise<string[]> {
  const [call] = await lab.counterparty.calls({ method: "SubscribeInvoices", limit: 1 });
  const settleIndex = Number(Object(call?.request).settle_index ?? 0);
  const wasMissed = lab.status().missedEvents.length > 0;
  const replay = `Your app asked for a replay from settle_index ${settleIndex}. As with native SQL, lnd sent it in the order of creation, which had the highest index first.`;
  return [
    "Invoices of 1000, 2000 and 4000 sat were paid in reverse order while your app was down.",
    ...(settleIndex > 0 ? [replay] : []),
    ...(settleIndex > 0 || wasMissed ? [`Usual fix: ${usualFixes.catchUp}`] : []),
  ];
}
