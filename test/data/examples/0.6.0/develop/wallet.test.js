import assert from "node:assert/strict";
import { test } from "node:test";
import { startLab } from "leaderlab";
import { startWallet } from "./wallet.mjs";

test("a deposit and a withdrawal survive a failover at any point", async (t) => {
  const lab = await startLab({ nodes: 2 });
  t.after(() => lab.stop());
  const wallet = startWallet(lab); // Start your own app here.

  await lab.sweep({
    async run() {
      const deposit = await wallet.deposit(1800);
      await lab.counterparty.pay(deposit.invoice);
      await deposit.credited;
      const { invoice } = await lab.counterparty.createInvoice({ satoshis: 500 });
      await wallet.withdraw(invoice);
    },
    check: ({ gainedMsat }) => assert.equal(wallet.balanceMsat, gainedMsat),
  });
});
