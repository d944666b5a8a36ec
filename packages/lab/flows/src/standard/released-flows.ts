/** Deposits that linger between the release of the preimage and the arrival of the money, as they can since lnd 0.22. */
import { poll } from "@leaderlab/clock";
import { type Lab, usualFixes } from "@leaderlab/lab-core";
import { hasChange, parseLndRelease } from "@leaderlab/lnd-node";
import { listAppCalls } from "../harness/flow-lab.ts";
import { clock, mayFail } from "../harness/real-time.ts";
import type { StandardFlow, Steps } from "../harness/steps.ts";
import { askForBriefInvoice, maxWaitSeconds } from "./deposit-flows.ts";

/** How often a polling app gets to see a stage, and how long it has for that. */
const lookups = { count: 3, timeoutMs: 1500 } as const;

export const releasedFlows: Readonly<Record<string, StandardFlow>> = {
  "deposit that stays released": createFlow(0, usualFixes.awaitFinalInvoice, async (steps) => {
    const collect = await steps.sendReleased(await steps.user.deposit(10_000));
    await letAppLook(steps);
    await collect("all");
  }),
  "deposit that stays released past its expiry and a restart": createFlow(
    0,
    usualFixes.awaitFinalInvoice,
    outlastExpiry,
  ),
  "deposit that is released, then lost": createFlow(0, usualFixes.bookCollected, async (steps) => {
    const collect = await steps.sendReleased(await steps.user.deposit(10_000));
    await letAppLook(steps);
    await collect("none");
    // An app that credits nothing would pass before it has heard of the loss.
    await letAppLook(steps, 1);
  }),
  "deposit that is collected in part, then paid by another user": createFlow(
    1,
    usualFixes.bookCollected,
    async ({ user, other, sendReleased }) => {
      const invoice = await other.deposit(4000);
      await (await sendReleased(invoice))("part");
      await mayFail(user.withdraw(invoice));
    },
  ),
};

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
      const version = steps.lab.status().nodes[0]?.version ?? "";
      const release = parseLndRelease(version);
      if (release && hasChange(release, "releasedStage")) return run(steps);
      steps.notes.skipReason = `lnd ${version} settles an invoice as it releases the preimage; set lndVersion to 0.22 or newer`;
    },
  };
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
  await restartApp(() => clock.sleep(Math.max(0, brief.endMs - clock.now()), signal));
  await letAppLook(steps);
  await collect("all");
}

/** Waits until the app has looked up invoices a few times. Some apps do so only when a user asks. */
async function letAppLook({ lab, user, signal }: Steps, count: number = lookups.count) {
  const lastId = (await listLookups(lab)).at(-1)?.id ?? 0;
  const hasLooked = async () => {
    await mayFail(user.balance());
    return (await listLookups(lab)).filter(({ id }) => id > lastId).length >= count;
  };
  await poll(clock, hasLooked, { timeoutMs: lookups.timeoutMs, intervalMs: 50, signal });
}

async function listLookups(lab: Lab) {
  return (await listAppCalls(lab)).filter(({ method }) => /(Lookup|List)Invoice/.test(method));
}
