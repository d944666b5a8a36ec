/** Withdrawals to invoices that the app has issued, or could mistake for its own. */
import { callNode } from "../harness/flow-lab.ts";
import { mayFail } from "../harness/real-time.ts";
import type { StandardFlow, Steps } from "../harness/steps.ts";
import { toWithdrawal } from "./race-flows.ts";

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
    async run(steps) {
      const invoice = await steps.other.deposit(3000);
      const customer = { start: () => steps.send(invoice), isLate: true };
      await steps.race([await toWithdrawal(steps, invoice), customer], "first write");
    },
  },
  "own invoice, paid by its owner": {
    control: "transfer",
    run: async ({ user, mayRefuse }) => mayRefuse(user.withdraw(await user.deposit(3000))),
  },
  "transfer by name to oneself": {
    needs: ["transfer", "balance"],
    control: "transfer by name",
    sweep: false,
    run: ({ accounts, mayRefuse }) => mayRefuse(accounts.transfers.send(0, 0, 3000)),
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
  const decoded = await callNode<{ payment_hash: string }>(lab, "bob", `/v1/payreq/${invoice}`);
  const request = {
    hash: Buffer.from(decoded.payment_hash, "hex").toString("base64"),
    value: sats,
  };
  const reply = await callNode<{ payment_request: string }>(
    lab,
    "bob",
    "/v2/invoices/hodl",
    request,
  );
  return record(reply.payment_request, { sats });
}
