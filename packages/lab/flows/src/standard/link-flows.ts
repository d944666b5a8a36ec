/** Withdrawals through an LNURL, which must pay at most its amount, and only once. */
import { mentions } from "../harness/race.ts";
import { mayFail } from "../harness/real-time.ts";
import type { StandardFlow, Steps } from "../harness/steps.ts";

const linkSats = 3000;
const common = { needs: ["deposit", "withdrawalLink"], sweep: false } as const;
const abuse = { ...common, control: "withdrawal link" };

export const linkFlows: Readonly<Record<string, StandardFlow>> = {
  "withdrawal link": {
    ...common,
    async run({ accounts: { links } }) {
      const redeem = await links.scan(await links.create(linkSats), linkSats, "settle");
      await redeem();
    },
  },
  "withdrawal link twice": {
    ...abuse,
    async run({ accounts: { links } }) {
      const link = await links.create(linkSats);
      const scan = () => links.scan(link, linkSats, "settle");
      const [early, redeem] = [await scan(), await scan()];
      await redeem();
      for (const again of [early, await scan()]) await mayFail(again());
    },
  },
  "withdrawal link twice at once": { ...abuse, run: redeemAtOnce },
  "withdrawal link for more than it allows": {
    ...abuse,
    async run({ accounts: { links }, mayRefuse }) {
      const redeem = await links.scan(await links.create(linkSats), 2 * linkSats, "settle");
      await mayRefuse(redeem());
    },
  },
};

async function redeemAtOnce({ accounts: { links }, lab, race }: Steps): Promise<void> {
  const link = await links.create(linkSats);
  // The payee holds each payment, so that the other request also meets the link while that lasts.
  const scan = () => links.scan(link, linkSats, "hold");
  const starts = [await scan(), await scan()];
  const owns = mentions(...link.invoices.keys());
  await race(starts.map((start) => ({ start, owns })));
  for (const invoice of link.invoices.keys()) {
    const { state } = await lab.counterparty.lookupInvoice(invoice);
    if (state === "held") await lab.counterparty.settleInvoice(invoice);
  }
}
