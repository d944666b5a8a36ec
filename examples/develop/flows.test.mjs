// The standard flows of an app that keeps balances. Copy this file, and rewrite adapter.mjs for your app.
// Each flow runs once without faults, and then with each fault at each of its points.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { startLab } from "leaderlab";
import * as app from "./adapter.mjs";

const { skip = [], feeSats = 0, lab: labOptions, sweep: sweepOptions } = app.settings ?? {};
const mayFail = (promise) => promise.catch(() => {});

// A flow gets two new users. `funded` says how many of them start with 10,000 sat; the default is one.
const flows = {
  deposit: { funded: 0, run: ({ user, deposit }) => deposit(user) },
  "overpaid deposit": { funded: 0, run: ({ user, deposit }) => deposit(user, 15_000) },
  withdrawal: {
    run: async ({ user, createInvoice }) => user.withdraw(await createInvoice(3000)),
  },
  "failed withdrawal": {
    run: async ({ user, createInvoice }) =>
      mayFail(user.withdraw(await createInvoice(3000, "fail"))),
  },
  "held withdrawal that succeeds": { run: (steps) => hold(steps, "settleInvoice") },
  "held withdrawal that fails": { run: (steps) => hold(steps, "cancelInvoice") },
  "retry after a failure": {
    async run({ user, createInvoice, counterparty }) {
      const invoice = await createInvoice(3000);
      await counterparty.failNextPayment("no_route");
      const isPaid = await user.withdraw(invoice).then(
        () => true,
        () => false,
      );
      if (isPaid) return { skipReason: "the app retries by itself, or pays over its own route" };
      await user.withdraw(invoice);
    },
  },
  "same invoice twice": {
    funded: 2,
    async run({ user, other, createInvoice }) {
      const invoice = await createInvoice(3000);
      const first = user.withdraw(invoice);
      await mayFail(first);
      await mayFail(user.withdraw(invoice));
      await mayFail(other.withdraw(invoice));
      await first;
    },
  },
  "two withdrawals at once": {
    async run({ user, createInvoice }) {
      const invoices = [await createInvoice(6000), await createInvoice(6000)];
      await Promise.allSettled(invoices.map((invoice) => user.withdraw(invoice)));
    },
  },
  "own invoice twice": {
    async run({ user, other }) {
      const invoice = await other.deposit(3000);
      await user.withdraw(invoice);
      await mayFail(user.withdraw(invoice));
    },
    // Money that moves between two users leaves their sum unchanged, so this needs a check of its own.
    check: ([sats]) => assert.ok(sats >= 7000 - feeSats, `debited twice: ${sats} sat are left`),
  },
  "own invoice, then paid from outside": {
    async run({ user, other, counterparty }) {
      const invoice = await other.deposit(3000);
      await user.withdraw(invoice);
      await mayFail(counterparty.pay(invoice));
    },
  },
};

/** Withdraws to a payee that holds the payment for a while, and then settles or cancels it. */
async function hold({ user, createInvoice, counterparty }, release) {
  const invoice = await createInvoice(3000, "hold");
  const withdrawal = user.withdraw(invoice);
  // After a fault, the app may still send the payment, although the user's request has ended.
  let isOver = false;
  void mayFail(withdrawal)
    .then(() => setTimeout(4000, undefined, { ref: false }))
    .then(() => (isOver = true));
  const isHeld = async () => (await counterparty.lookupInvoice(invoice)).state === "held";
  await mayFail(eventually(async () => assert.ok(isOver || (await isHeld()))));
  if (!(await isHeld())) {
    await counterparty.cancelInvoice(invoice);
    await withdrawal;
    assert.fail("the app did not send the payment");
  }
  // Some apps look up a pending payment when they are asked for the balance.
  await Promise.race([mayFail(user.balance()), setTimeout(1000)]);
  await counterparty[release](invoice);
  await mayFail(withdrawal);
}

/** The users must hold what the node has gained, and none may be in debt. */
function checkBooks(balances, gainedSats) {
  const surplus = gainedSats - balances.reduce((sum, sats) => sum + sats, 0);
  const facts = `the users have ${balances.join(" + ")} sat, and the node gained ${gainedSats}`;
  assert.ok(Math.min(...balances) >= 0, `a user is overdrawn: ${facts}`);
  assert.ok(surplus > -feeSats - 0.001, `the app loses money: ${facts}`);
  assert.ok(surplus < feeSats + 0.001, `the users lose money: ${facts}`);
}

/** Repeats `attempt` until it stops throwing. */
async function eventually(attempt, timeoutMs = 20_000) {
  const deadline = AbortSignal.timeout(timeoutMs);
  for (let delayMs = 20; ; delayMs = Math.min(1.5 * delayMs, 500)) {
    try {
      return await attempt();
    } catch (error) {
      if (deadline.aborted) throw error;
    }
    await setTimeout(delayMs);
  }
}

/** Returns the functions of a sweep. */
function createSteps({ counterparty }, flow) {
  let users = [];
  async function deposit(user, satoshis = 10_000) {
    await counterparty.pay(await user.deposit(10_000), { satoshis, wait: true });
    await eventually(async () => assert.ok((await user.balance()) > 0, "no deposit was credited"));
  }
  const createInvoice = async (satoshis, outcome) =>
    (await counterparty.createInvoice({ satoshis, outcome, payee: "bob" })).invoice;
  return {
    async setup() {
      users = [];
      while (users.length < 2) users.push(await app.createUser());
      for (const user of users.slice(0, flow.funded ?? 1)) await deposit(user);
    },
    run: () => flow.run({ user: users[0], other: users[1], deposit, createInvoice, counterparty }),
    async check({ gainedInRunMsat }) {
      const balances = await Promise.all(users.map((user) => user.balance()));
      checkBooks(balances, gainedInRunMsat / 1000);
      if (users.length === 2) flow.check?.(balances);
    },
  };
}

for (const name of skip) assert.ok(name in flows, `settings.skip: there is no flow "${name}"`);

for (const [name, flow] of Object.entries(flows)) {
  test(name, { skip: skip.includes(name) }, async (t) => {
    // Payments to bob go through alice, who charges 5 sat.
    const lab = await startLab({
      nodes: 2,
      peers: ["alice", "bob"],
      channels: ["lnd:alice=16000000,15000000", "alice:bob=16000000"],
      lndFlags: ["--bitcoin.basefee=5000", "--bitcoin.feerate=0"],
      ...labOptions,
    });
    const dir = mkdtempSync(join(tmpdir(), "flows-"));
    t.after(() => app.kill().then(() => rmSync(dir, { recursive: true, force: true })));
    t.after(() => lab.stop());
    await app.start(lab, dir);
    const steps = createSteps(lab, flow);

    try {
      await steps.setup();
      const { skipReason } = (await steps.run()) ?? {};
      if (skipReason) return t.skip(skipReason);
      await setTimeout(500); // The books can be right for a moment, just before a wrong entry.
      await eventually(() => steps.check({ gainedInRunMsat: lab.status().gainedMsat }));
    } catch (cause) {
      throw new Error(`The flow fails without any fault: ${cause.message}`, { cause });
    }

    await lab.sweep({
      ...steps,
      crash: app.kill,
      restart: () => app.kill().then(() => app.start(lab, dir)),
      stall: "11s",
      reboot: true,
      keepGoing: true,
      log: (line) => console.log(`${name}: ${line}`),
      ...sweepOptions,
    });
  });
}
