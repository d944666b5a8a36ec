import assert from "node:assert/strict";
import { after, describe, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { startLab } from "leaderlab";
import { startWallet } from "./wallet.mjs";

async function start() {
  // On a virtual clock, the test need not wait for a lease to expire in real time.
  const lab = await startLab({ nodes: 2, lag: 1, clock: "virtual" });
  after(lab.stop);
  const wallet = startWallet(lab); // Start your own app here.
  const nodeBalance = () => lab.status().channels[0].fromBalance;
  wallet.balance = nodeBalance();
  /** Advances the lab's clock until the app's `work` is done, and then checks its books. */
  const checkBooks = async (work = Promise.resolve()) => {
    while ((await Promise.race([work, setTimeout(50, "waiting")])) === "waiting")
      await lab.advance("250ms");
    await lab.counterparty.assertNoMissedEvents();
    assert.equal(wallet.balance, nodeBalance());
  };
  return { lab, counterparty: lab.counterparty, wallet, checkBooks };
}

describe("the wallet's books are right after", { timeout: 240_000 }, () => {
  test("being paid in the gap", async () => {
    const { lab, counterparty, wallet, checkBooks } = await start();
    const { invoice, credited } = await wallet.deposit(18_000);
    await lab.node("lnd").kill();
    await counterparty.pay(invoice, { wait: true });
    await checkBooks(credited);
  });

  test("a payment in flight", async () => {
    const { lab, counterparty, wallet, checkBooks } = await start();
    const { invoice } = await counterparty.createInvoice({ satoshis: 5000, outcome: "hold" });
    const withdrawal = wallet.withdraw(invoice);
    while ((await counterparty.lookupInvoice(invoice)).state !== "held") await setTimeout(50);
    await lab.node("lnd").kill();
    await lab.waitForLeader();
    await counterparty.settleInvoice(invoice);
    await checkBooks(withdrawal);
  });

  test("a lost reply", async () => {
    const { lab, counterparty, wallet, checkBooks } = await start();
    const { invoice } = await counterparty.createInvoice({ satoshis: 5000, outcome: "hold" });
    lab.node("lnd").override({ withholdReplies: "SendPaymentV2" });
    const withdrawal = wallet.withdraw(invoice);
    await counterparty.settleInvoice(invoice); // It resolves once lnd has paid.
    await lab.node("lnd").kill();
    await checkBooks(withdrawal);
  });

  test("paying while no node leads", async () => {
    const { lab, counterparty, wallet, checkBooks } = await start();
    const { invoice } = await counterparty.createInvoice({ satoshis: 5000 });
    await lab.node("lnd").kill();
    await checkBooks(wallet.withdraw(invoice));
  });
});
