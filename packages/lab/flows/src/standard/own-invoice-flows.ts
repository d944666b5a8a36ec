/** Withdrawals to invoices that the app has issued, or could mistake for its own. */
import { callBob } from "../harness/flow-lab.ts";
import { mayFail } from "../harness/real-time.ts";
import type { StandardFlow, Steps } from "../harness/steps.ts";

export const ownInvoiceFlows: Readonly<Record<string, StandardFlow>> = {
  "own invoice twice": {
    async run({ user, other, mayRefuse }) {
      const invoice = await other.deposit(3000);
      await mayRefuse(user.withdraw(invoice));
      await mayFail(user.withdraw(invoice));
    },
  },
  "own invoice, then paid from outside": {
    async run({ user, other, send, mayRefuse }) {
      const invoice = await other.deposit(3000);
      await mayRefuse(user.withdraw(invoice));
      await mayFail(send(invoice));
    },
  },
  "own invoice, paid from outside first": {
    control: "transfer",
    sweep: false,
    async run({ user, other, pay, mayRefuse }) {
      const invoice = await other.deposit(3000);
      await pay(invoice);
      await mayRefuse(user.withdraw(invoice));
    },
  },
  "own invoice, paid from both sides at once": {
    control: "transfer",
    isRace: true,
    async run({ user, other, send, race }) {
      const invoice = await other.deposit(3000);
      await race([user.withdraw(invoice), send(invoice)]);
    },
  },
  "own invoice, paid by its owner": {
    control: "transfer",
    run: async ({ user, mayRefuse }) => mayRefuse(user.withdraw(await user.deposit(3000))),
  },
  "another app's invoice": {
    control: "withdrawal",
    run: async ({ user, createInvoice, mayRefuse }) =>
      mayRefuse(user.withdraw(await createInvoice(3000, { payee: "lnd" }))),
  },
  "another node's invoice with a deposit's hash": {
    control: "withdrawal",
    async run(steps) {
      const invoice = await steps.other.deposit(3000);
      await steps.withdrawHeld(await wrapInvoice(steps, invoice, 1000), "cancelInvoice");
      await steps.requireOpen(invoice);
      await steps.send(invoice);
    },
  },
};

/** Creates a hold invoice with the hash of another invoice, as a proxy or a liquidity provider does. */
async function wrapInvoice({ lab, record }: Steps, invoice: string, sats: number) {
  const decoded = await callBob<{ payment_hash: string }>(lab, `/v1/payreq/${invoice}`);
  const request = {
    hash: Buffer.from(decoded.payment_hash, "hex").toString("base64"),
    value: sats,
  };
  const reply = await callBob<{ payment_request: string }>(lab, "/v2/invoices/hodl", request);
  return record(reply.payment_request, { sats });
}
