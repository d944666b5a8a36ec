// The sample wallet's cases that the standard flows can't express. test/real-cluster tests its rule for refunds.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { poll } from "@leaderlab/clock";
import { type Lab, startLab } from "@leaderlab/lab-core";
import { TestProcess } from "../harness/child-process.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { walletScript } from "../real-cluster/programs.ts";
import { clock } from "../real-cluster/wait-for.ts";

/** Starts the wallet on a file in the format of 0.7.0, in which each user has 10,000 sat to spend. */
async function startWallet(t: TestContext, lab: Lab, users: string[], withdrawals = {}) {
  const folder = temporaryFolder();
  const file = join(folder.path, "wallet.json");
  const balances = Object.fromEntries(users.map((user) => [`user ${user}`, 10_000_000]));
  writeFileSync(file, JSON.stringify({ balances, deposits: {}, withdrawals }));
  const env = { ...lab.env, WALLET_FILE: file };
  const wallet = new TestProcess([process.execPath, walletScript], { env });
  t.after(() => wallet.kill("SIGKILL").then(() => folder[Symbol.dispose]()));
  const url = await wallet.line(/^http:/);
  const post = (path: string, body: object) =>
    fetch(url + path, { method: "POST", body: JSON.stringify(body) });
  return {
    withdraw: async (user: string, invoice: string) =>
      (await post("/withdraw", { user, invoice })).text(),
    balance: async (user: string) =>
      (await (await post("/balance", { user })).json()) as { sats: number; reviewSats: number },
  };
}

test("the sample wallet withdraws on lnd 0.17", async (t) => {
  await using lab = await startLab({ lndVersion: "0.17" });
  const wallet = await startWallet(t, lab, ["a"]);
  const { invoice } = await lab.counterparty.createInvoice({ satoshis: 500 });
  assert.equal(await wallet.withdraw("a", invoice), "{}");
  assert.deepEqual(await wallet.balance("a"), { sats: 9500, reviewSats: 0 });
});

test("the sample wallet charges nobody for an invoice that another app has paid", async (t) => {
  await using lab = await startLab();
  const [wallet, other] = [await startWallet(t, lab, ["a"]), await startWallet(t, lab, ["b"])];
  const { invoice } = await lab.counterparty.createInvoice({ satoshis: 500 });
  assert.equal(await other.withdraw("b", invoice), "{}");
  assert.match(await wallet.withdraw("a", invoice), /refunded/);
  assert.deepEqual(await wallet.balance("a"), { sats: 10_000, reviewSats: 0 });
});

test("the sample wallet finishes the pending withdrawals of 0.7.0, but refunds none", async (t) => {
  await using lab = await startLab();
  const earlier = await startWallet(t, lab, ["a"]);
  const withdrawals: Record<string, object> = {};
  const users = ["paid", "failed", "unsent"];
  for (const user of users) {
    const outcome = user === "failed" ? { outcome: "fail" as const } : {};
    const { invoice, paymentHash } = await lab.counterparty.createInvoice({
      satoshis: 500,
      ...outcome,
    });
    if (user !== "unsent") await earlier.withdraw("a", invoice);
    withdrawals[paymentHash] = { user, invoice, msat: 500_000, isPending: true };
  }

  const wallet = await startWallet(t, lab, users, withdrawals);
  const readFinalBalances = async () => {
    const balances = await Promise.all(users.map(wallet.balance));
    return balances.every(({ sats, reviewSats }) => sats + reviewSats > 10_000) && balances;
  };
  assert.deepEqual(await poll(clock, readFinalBalances, { timeoutMs: 20_000, intervalMs: 50 }), [
    { sats: 10_050, reviewSats: 0 },
    { sats: 10_000, reviewSats: 550 },
    { sats: 10_050, reviewSats: 0 },
  ]);
  assert.equal(lab.status().gainedMsat, -1_000_000);
});
