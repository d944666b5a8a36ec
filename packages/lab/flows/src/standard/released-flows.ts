/** Flows for deposits whose preimage is released but whose payment is not collected yet, which lnd 0.22 reports. */
import { poll } from "@leaderlab/clock";
import { type Lab, usualFixes, watchInvoice } from "@leaderlab/lab-core";
import { findClosestRelease, hasChange } from "@leaderlab/lnd-node/release";
import { listAppCalls } from "../harness/flow-lab.ts";
import { clock, mayFail } from "../harness/real-time.ts";
import type { StandardFlow, Steps } from "../harness/steps.ts";
import { askForBriefInvoice, maxWaitSeconds } from "./deposit-flows.ts";

/** How many times a polling app should observe the released stage, and how long to wait for that. */
const lookups = { count: 3, timeoutMs: 1500 } as const;

export const releasedFlows: Readonly<Record<string, StandardFlow>> = {
  "deposit that stays released": createFlow(0, usualFixes.awaitFinalInvoice, async (steps) => {
    const invoice = await steps.user.deposit(10_000);
    using watch = await watchApp(steps, invoice);
    const collect = await steps.sendReleased(invoice);
    await watch.letAppSee("released");
    await collect("all");
  }),
  "deposit that stays released past its expiry and a restart": createFlow(
    0,
    usualFixes.awaitFinalInvoice,
    outlastExpiry,
  ),
  "deposit that is released, then lost": createLossFlow(
    0,
    usualFixes.bookCollected,
    async (steps) => {
      const invoice = await steps.user.deposit(10_000);
      using watch = await watchApp(steps, invoice);
      const collect = await steps.sendReleased(invoice);
      await watch.letAppSee("released");
      await collect("none");
      // An app that credits nothing would pass before it has heard of the loss.
      await watch.letAppSee("final");
    },
  ),
  "deposit that is collected in part, then paid by another user": createLossFlow(
    1,
    usualFixes.bookCollected,
    async ({ user, other, sendReleased }) => {
      const invoice = await other.deposit(4000);
      await (await sendReleased(invoice))("part");
      await mayFail(user.withdraw(invoice));
    },
  ),
};

function createLossFlow(...args: Parameters<typeof createFlow>): StandardFlow {
  return { ...createFlow(...args), needsSimulation: "lose a payment after its release" };
}

function createFlow(
  funded: 0 | 1,
  fix: string,
  run: (steps: Steps) => Promise<void>,
): StandardFlow {
  return {
    funded,
    sweep: false,
    explain: async () => ({ fix }),
    async run(steps) {
      if (!(await skipWithoutReleasedStage(steps))) await run(steps);
    },
  };
}

/** Skips the flow and returns true if the lab's lnd has no such stage. */
export async function skipWithoutReleasedStage({ lab, notes }: Steps): Promise<boolean> {
  const leader = await lab.waitForLeader();
  const { version = "" } = lab.status().nodes.find(({ name }) => name === leader.name) ?? {};
  const release = findClosestRelease(version);
  if (release && hasChange(release, "releasedStage")) return false;
  notes.skipReason = `lnd ${version} settles an invoice as it releases the preimage; set lndVersion to 0.22 or newer`;
  return true;
}

async function outlastExpiry(steps: Steps): Promise<void> {
  const { sendReleased, restartApp, notes, signal } = steps;
  const brief = await askForBriefInvoice(steps, maxWaitSeconds);
  if (brief === undefined) return;
  const collect = await sendReleased(brief.invoice).catch((error) => {
    if (clock.now() < brief.endMs - 1000) throw error;
    notes.skipReason = "the invoice could not be paid before it expired";
  });
  if (!collect) return;
  using watch = await watchApp(steps, brief.invoice);
  await restartApp(async () => {
    await clock.sleep(Math.max(0, brief.endMs - clock.now()), signal);
    watch.reset();
  });
  await watch.letAppSee("released");
  await collect("all");
}

/** Tracks which stages of an invoice have been returned to the app. */
export async function watchApp(
  { lab, user, notes, patienceMs, signal }: Steps,
  invoice: string,
  request: () => Promise<unknown> = user.balance,
) {
  const { paymentHash } = await lab.counterparty.lookupInvoice(invoice);
  let seen = watchInvoice(lab, paymentHash);
  const waitUntil = (isDone: () => boolean, timeoutMs: number) => {
    // Some apps look an invoice up only when a user asks.
    const ask = () => mayFail(request()).then(isDone);
    return poll(clock, ask, { timeoutMs, intervalMs: 50, signal });
  };
  return {
    [Symbol.dispose]: () => seen[Symbol.dispose](),
    /** Forgets what the app has seen so far. */
    reset() {
      seen[Symbol.dispose]();
      seen = watchInvoice(lab, paymentHash);
    },
    /** Waits until the app has seen a stage. The flow is skipped if an app that only polls never does. */
    async letAppSee(stage: "released" | "final") {
      const count = stage === "released" ? lookups.count : 1;
      const isSeenEnough = () => seen[stage] >= count;
      const endMs = clock.now() + patienceMs;
      await waitUntil(isSeenEnough, lookups.timeoutMs);
      if (seen[stage] > 0) return;
      const { polls, subscribes } = await classifyApp(lab, paymentHash);
      if (subscribes && !polls) return;
      if (await waitUntil(() => seen[stage] > 0, Math.max(0, endMs - clock.now()))) {
        await waitUntil(isSeenEnough, lookups.timeoutMs);
        return;
      }
      // Its only list was to catch up, and lnd's stream of invoices need not show the stage.
      if (subscribes) return;
      notes.skipReason ??= `no lookup or list showed the app the ${stage} invoice within ${patienceMs / 1000} s; if it polls more slowly, raise settings.sweep.patience`;
    },
  };
}

/** Returns whether the app has looked this invoice up or listed any, and whether it has an open invoice stream. */
async function classifyApp(lab: Lab, paymentHash: string) {
  const calls = await listAppCalls(lab);
  const polls = calls.some(
    (call) =>
      call.method.endsWith(".ListInvoices") ||
      (call.method.includes(".LookupInvoice") && Object(call.response).r_hash === paymentHash),
  );
  const subscribes = calls.some(
    ({ method, status }) => /Subscribe\w*Invoice/.test(method) && status === "OPEN",
  );
  return { polls, subscribes };
}
