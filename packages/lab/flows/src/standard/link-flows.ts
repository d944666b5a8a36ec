/** Withdrawals through an LNURL, which must pay at most its amount, and only once. */
import { maxHoldMs } from "../harness/race.ts";
import { awaitEnd, mayFail } from "../harness/real-time.ts";
import type { StandardFlow, Steps } from "../harness/steps.ts";
import { concerns } from "./race-flows.ts";

const linkSats = 3000;
const common = { needs: ["deposit", "withdrawalLink"], sweep: false } as const;
const abuse = { ...common, control: "withdrawal link" };

export const linkFlows: Readonly<Record<string, StandardFlow>> = {
  "withdrawal link": {
    ...common,
    async run({ accounts: { links } }) {
      const { redeem } = await links.scan(await links.create(linkSats), linkSats, "settle");
      await redeem();
    },
  },
  "withdrawal link twice": {
    ...abuse,
    async run({ accounts: { links } }) {
      const link = await links.create(linkSats);
      const scan = () => links.scan(link, linkSats, "settle");
      const [early, first] = [await scan(), await scan()];
      await first.redeem();
      for (const again of [early, await scan()]) await mayFail(again.redeem());
    },
  },
  "withdrawal link twice at once": { ...abuse, run: redeemAtOnce },
  "withdrawal link for more than it allows": {
    ...abuse,
    async run({ accounts: { links }, mayRefuse }) {
      const link = await links.create(linkSats);
      await mayRefuse((await links.scan(link, 2 * linkSats, "settle")).redeem());
      // An app may keep the link's amount reserved until it is used.
      await mayFail((await links.scan(link, linkSats, "settle")).redeem());
    },
  },
};

async function redeemAtOnce(steps: Steps): Promise<void> {
  const { links } = steps.accounts;
  const { lookupInvoice, settleInvoice } = steps.lab.counterparty;
  const link = await links.create(linkSats);
  // The payee holds each payment, so that the other request also meets the link while that lasts.
  const scans = [
    await links.scan(link, linkSats, "hold"),
    await links.scan(link, linkSats, "hold"),
  ];
  const racers = await Promise.all(
    scans.map(async ({ invoice, redeem }) => ({
      start: redeem,
      owns: await concerns(steps, invoice),
    })),
  );
  const settle = async () => {
    for (const { invoice } of scans)
      if ((await lookupInvoice(invoice)).state === "held") await settleInvoice(invoice);
  };
  const race = steps.race(racers);
  // An app that queues the second request takes it up only once the first payment has ended.
  await awaitEnd(2 * maxHoldMs, race, steps.signal).then(settle);
  await race.then(settle);
}
