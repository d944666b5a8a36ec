// The standard flows of an app that keeps balances. Copy this file, and rewrite adapter.mjs for your app.
// Every flow runs without faults, and then a withdrawal and a deposit are swept. SWEEP=all sweeps every flow.
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { request } from "node:https";
import { constants, tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { after, describe, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { startLab } from "leaderlab";
import * as app from "./adapter.mjs";

const { skip = [], knownFailures = [], feeSats = 0, ...options } = app.settings ?? {};
const mayFail = (promise) => promise.catch(() => {});
const succeeds = async (promise) => (await Promise.allSettled([promise]))[0].status === "fulfilled";
const expiry = { expirySeconds: 3 };

// The flows. Each gets two new users. `funded` says how many of them start with funds; the default is one.
// The books are checked against what the users and their customers did, so a flow needs no check of its own.
const flows = {
  withdrawal: { run: async ({ user, createInvoice }) => user.withdraw(await createInvoice(3000)) },
  deposit: { funded: 0, run: async ({ user, fund }) => fund(user, await user.deposit(10_000)) },
  "overpaid deposit": {
    funded: 0,
    run: async ({ user, fund }) => fund(user, await user.deposit(10_000), 15_000),
  },
  "failed withdrawal": {
    run: async ({ user, createInvoice }) =>
      mayFail(user.withdraw(await createInvoice(3000, { outcome: "fail" }))),
  },
  "held withdrawal that succeeds": { run: (steps) => hold(steps, "settleInvoice") },
  "held withdrawal that fails": { run: (steps) => hold(steps, "cancelInvoice") },
  "retry after a failure": {
    async run({ user, createInvoice, counterparty, skipSweep }) {
      const invoice = await createInvoice(3000);
      await counterparty.failNextPayment("no_route");
      if (!(await succeeds(user.withdraw(invoice)))) return user.withdraw(invoice);
      skipSweep("the app retries by itself, or pays over its own route");
      // In the latter case, the failure would hit the next customer, so use it up.
      await mayFail(counterparty.pay(await createInvoice(1), { from: "alice" }));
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
    async run({ user, other, mayRefuse }) {
      const invoice = await other.deposit(3000);
      await mayRefuse(user.withdraw(invoice));
      await mayFail(user.withdraw(invoice));
    },
  },
  "own invoice, then paid from outside": {
    async run({ user, other, pay, mayRefuse }) {
      const invoice = await other.deposit(3000);
      await mayRefuse(user.withdraw(invoice));
      await mayFail(pay(invoice));
    },
  },
  "own invoice, paid from both sides at once": {
    async run({ user, other, pay }) {
      const invoice = await other.deposit(3000);
      await Promise.allSettled([user.withdraw(invoice), pay(invoice)]);
    },
  },
  "own invoice, paid by its owner": {
    run: async ({ user, mayRefuse }) => mayRefuse(user.withdraw(await user.deposit(3000))),
  },
  "another app's invoice": {
    run: async ({ user, createInvoice, mayRefuse }) =>
      mayRefuse(user.withdraw(await createInvoice(3000, { payee: "lnd" }))),
  },
  "another node's invoice with a deposit's hash": {
    async run({ user, other, wrapInvoice, pay, counterparty }) {
      const invoice = await other.deposit(3000);
      await withdrawAndRelease(
        counterparty,
        user,
        await wrapInvoice(invoice, 1000),
        "cancelInvoice",
        0,
      );
      await pay(invoice);
    },
  },
  "deposit without an amount": {
    funded: 0,
    async run({ user, fund, mayRefuse }) {
      const invoice = await mayRefuse(user.deposit(0));
      if (invoice) await fund(user, invoice, 10_000);
    },
  },
  "withdrawal without an amount": {
    run: async ({ user, createInvoice, mayRefuse }) =>
      mayRefuse(user.withdraw(await createInvoice(0), { sats: 3000 })),
  },
  // The invoices of these two flows expire during the outage.
  "deposit that expires": {
    funded: 0,
    outageMs: 3500,
    async run({ user, pay, mayRefuse, skipSweep, callPeer }) {
      const invoice = await mayRefuse(user.deposit(10_000, expiry));
      if (!invoice) return;
      await mayFail(pay(invoice));
      if (Number((await callPeer(`/v1/payreq/${invoice}`)).expiry) > expiry.expirySeconds)
        skipSweep("the adapter's deposit does not pass on expirySeconds");
    },
  },
  "withdrawal that expires": {
    outageMs: 3500,
    run: async ({ user, createInvoice, mayRefuse }) =>
      mayRefuse(user.withdraw(await createInvoice(3000, expiry))),
  },
};

/** Withdraws to a payee that holds the payment for a while, and then settles or cancels it. */
async function hold({ user, createInvoice, counterparty }, release) {
  const invoice = await createInvoice(3000, { outcome: "hold" });
  // After a fault, the app may still send the payment, although the user's request has ended.
  const wasHeld = await withdrawAndRelease(counterparty, user, invoice, release, 4000);
  assert.ok(wasHeld, "the app did not send the payment");
}

/** Returns whether the payment reached the hold invoice, up to `graceMs` after the request had ended. */
async function withdrawAndRelease(counterparty, user, invoice, release, graceMs) {
  const withdrawal = mayFail(user.withdraw(invoice));
  let isOver = false;
  void withdrawal
    .then(() => setTimeout(graceMs, undefined, { ref: false }))
    .then(() => (isOver = true));
  const isHeld = async () => (await counterparty.lookupInvoice(invoice)).state === "held";
  await mayFail(eventually(async () => assert.ok(isOver || (await isHeld()))));
  const wasHeld = await isHeld();
  // Some apps look up a pending payment when they are asked for the balance.
  if (wasHeld) await Promise.race([mayFail(user.balance()), setTimeout(1000)]);
  await counterparty[wasHeld ? release : "cancelInvoice"](invoice);
  await withdrawal;
  return wasHeld;
}

// The books.

/** Returns the steps of one run. They record in `invoices` who has issued and paid each invoice. */
function createSteps(lab, [user, other], invoices) {
  const { counterparty } = lab;
  function record(invoice, fields) {
    invoices.set(invoice, { payers: [], receivedSats: 0, ...fields });
    return invoice;
  }
  const watch = (account) => ({
    ...account,
    balance: () => account.balance(),
    deposit: async (sats, terms) =>
      record(await account.deposit(sats, terms), { sats, owner: account }),
    async withdraw(invoice, terms) {
      const entry = invoices.get(invoice);
      if (!entry.isReportedPaid) entry.payers.push(account);
      await account.withdraw(invoice, terms);
      entry.isReportedPaid = true;
    },
  });
  async function pay(invoice, satoshis) {
    const payment = await counterparty.pay(invoice, { satoshis, wait: true });
    invoices.get(invoice).receivedSats += payment.satoshis;
  }
  async function fund(account, invoice, satoshis) {
    await pay(invoice, satoshis);
    await eventually(async () =>
      assert.ok((await account.balance()) > 0, "no deposit was credited"),
    );
  }
  async function createInvoice(sats, terms) {
    const { invoice } = await counterparty.createInvoice({
      satoshis: sats,
      payee: "bob",
      ...terms,
    });
    return record(invoice, { sats, isOtherApp: terms?.payee === "lnd" });
  }
  async function callPeer(path, body) {
    const { restUrl, cert, macaroon } = lab.node("bob");
    const headers = { "Grpc-Metadata-macaroon": macaroon };
    const call = request(restUrl + path, { ca: cert, headers, method: body ? "POST" : "GET" });
    return json((await once(call.end(JSON.stringify(body)), "response"))[0]);
  }
  /** Creates a hold invoice with the hash of another invoice, as a proxy or an LSP does. */
  async function wrapInvoice(invoice, sats) {
    const { payment_hash } = await callPeer(`/v1/payreq/${invoice}`);
    const hash = Buffer.from(payment_hash, "hex").toString("base64");
    return record((await callPeer("/v2/invoices/hodl", { hash, value: sats })).payment_request, {
      sats,
    });
  }
  return {
    user: watch(user),
    other: watch(other),
    pay,
    fund,
    createInvoice,
    wrapInvoice,
    callPeer,
    counterparty,
  };
}

/** Lists what is wrong with the users' balances after a run. Each problem has a short name and the facts. */
async function findProblems({ counterparty }, { users, invoices }, balances, nodeGainSats) {
  const problems = [];
  let gainSats = nodeGainSats;
  // Each outcome has both balances, before any fees, and says which of the users has paid an invoice.
  let outcomes = [users.map(() => ({ sats: 0, hasPaid: false }))];
  for (const [
    invoice,
    { sats, owner, payers, receivedSats, isReportedPaid, isOtherApp },
  ] of invoices) {
    const isSettled = !owner && (await counterparty.lookupInvoice(invoice)).state === "settled";
    if (isSettled && isOtherApp) gainSats -= sats;
    if (!owner && !isSettled && isReportedPaid)
      problems.push(["an unpaid invoice was reported as paid", "its payee has received nothing"]);
    // The app may have paid one of its own invoices in its books, even if the request has failed.
    const mayBeUnpaid = owner ? !isReportedPaid : !isSettled;
    const choices = [...(owner || isSettled ? payers : []), ...(mayBeUnpaid ? [null] : [])];
    const book = (outcome, payer) =>
      outcome.map((expected, i) => {
        const creditSats = users[i] === owner ? receivedSats + (payer ? sats : 0) : 0;
        const isPayer = users[i] === payer;
        return {
          sats: expected.sats + creditSats - (isPayer ? sats : 0),
          hasPaid: expected.hasPaid || isPayer,
        };
      });
    if (choices.length > 0)
      outcomes = outcomes.flatMap((outcome) => choices.map((payer) => book(outcome, payer)));
  }

  // The app may keep its fees, and round against a user by less than a satoshi. It may never lose anything.
  const isTooHigh = (sats, expected) => round(sats - expected) > 0;
  const isTooLow = (sats, expected) => round(expected - sats) >= feeSats + 1;
  const fits = (outcome) =>
    outcome.every(
      ({ sats, hasPaid }, i) =>
        !isTooHigh(balances[i], sats) && (hasPaid || !isTooLow(balances[i], sats)),
    );
  const total = balances[0] + balances[1];
  const facts = `the users have ${balances.join(" + ")} sat, and the node gained ${round(gainSats)}`;
  if (Math.min(...balances) < 0) problems.push(["a user is overdrawn", facts]);
  if (isTooHigh(total, gainSats))
    problems.push([`the app loses ${round(total - gainSats)} sat`, facts]);
  else if (isTooLow(total, gainSats))
    problems.push([`the users lose ${round(gainSats - total)} sat`, facts]);
  else if (!outcomes.some(fits)) {
    const expected = new Set(
      outcomes.map((outcome) => outcome.map(({ sats }) => sats).join(" + ")),
    );
    problems.push([
      "the wrong user has the money",
      `${facts}; expected ${[...expected].join(" or ")}, less fees`,
    ]);
  }
  return problems;
}

const round = (sats) => Math.round(1000 * sats) / 1000;

/** Runs flows on one lab and one app, and keeps the books of all their users. */
class Bench {
  /** The users of earlier runs, whose balances must not change again. */
  #earlier = [];
  #run;

  constructor(lab, dir) {
    Object.assign(this, { lab, dir });
  }

  async setUp(name) {
    // A failure may have damaged any account, and must not be blamed on the next run too.
    if (this.#run)
      this.#earlier = this.#run.verified ? [...this.#earlier, ...this.#run.verified] : [];
    const run = { name, invoices: new Map(), startMsat: this.lab.status().gainedMsat };
    this.#run = run;
    run.users = [await app.createUser(), await app.createUser()];
    run.steps = createSteps(this.lab, run.users, run.invoices);
    const funded = [run.steps.user, run.steps.other].slice(0, flows[name].funded ?? 1);
    const invoices = [];
    for (const [i, user] of funded.entries()) invoices.push(await user.deposit(10_000 - 2000 * i));
    for (const [i, user] of funded.entries()) await run.steps.fund(user, invoices[i]);
  }

  /** Returns the reason not to sweep the flow, if there is one. */
  async run() {
    let reason;
    const skipSweep = (text) => {
      reason = text;
    };
    const mayRefuse = (promise) => promise.catch(() => skipSweep("the app refuses this invoice"));
    await flows[this.#run.name].run({ ...this.#run.steps, skipSweep, mayRefuse });
    return reason;
  }

  /** Throws unless the books are right. After a fault, funds that are under review count as their user's. */
  async check({ allowsReview = false } = {}) {
    const run = this.#run;
    run.verified = undefined;
    assert.ok(run.steps, "the app could not create a user");
    const gainSats = (this.lab.status().gainedMsat - run.startMsat) / 1000;
    const read = (user) =>
      Promise.all([user.balance(), (allowsReview && user.underReview?.()) || 0]);
    const accounts = await Promise.all(run.users.map(read));
    const balances = accounts.map(([sats, reviewSats]) => round(sats + reviewSats));
    // Checking all earlier users after each fault would be slow, so the others wait for `audit`.
    await this.audit([...this.#earlier.slice(0, 2), ...this.#earlier.slice(-2)]);
    for (const [what, facts] of await findProblems(this.lab, run, balances, gainSats))
      report(run.name, what, facts);
    run.verified = run.users.map((user, i) => ({ user, sats: accounts[i][0], flow: run.name }));
    return { needsReview: accounts.some(([, reviewSats]) => reviewSats > 0) };
  }

  async audit(accounts = [...this.#earlier, ...(this.#run?.verified ?? [])]) {
    for (const { user, sats, flow } of accounts) {
      const now = await user.balance();
      if (now !== sats)
        report(
          flow,
          "a balance changed later",
          `a user of "${flow}" had ${sats} sat, and now has ${now}`,
        );
    }
  }

  /** Kills the app, makes sure that it is dead, and starts it again. */
  async restart() {
    await app.kill();
    assert.ok(
      !(await succeeds(askApp())),
      "the app still answers after the adapter's kill. Kill its whole process group.",
    );
    await app.start(this.lab, this.dir);
  }
}

// The tests.

const askApp = async () => (await app.createUser()).deposit(1000);
/** The entries of `knownFailures` that have occurred, each with its flow. */
const accepted = new Map();

/** Whether a failure is in `knownFailures`. An entry may leave out the flow, and a fault's point. */
function accept(flow, what) {
  const entry = knownFailures.find((known) =>
    [what, `${flow}: ${what}`].some((text) => `${text} `.startsWith(`${known} `)),
  );
  if (entry) accepted.set(`${flow}: ${what}`, entry);
  return entry !== undefined;
}

function report(flow, what, facts) {
  if (!accept(flow, what))
    throw Object.assign(new Error(`${what}: ${facts}`), { names: [`${flow}: ${what}`] });
}

const unitMs = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };
const toMs = (duration) =>
  Number(duration) ||
  [...duration.matchAll(/([\d.]+)(ms|s|m|h)/g)].reduce(
    (ms, [, n, unit]) => ms + n * unitMs[unit],
    0,
  );

/** Repeats `attempt` until it stops throwing, for as long as a sweep's patience allows. */
async function eventually(attempt) {
  const deadline = AbortSignal.timeout(toMs(options.sweep?.patience || "10s"));
  for (let delayMs = 20; ; delayMs = Math.min(1.5 * delayMs, 500)) {
    try {
      return await attempt();
    } catch (error) {
      if (deadline.aborted) throw error;
    }
    await setTimeout(delayMs);
  }
}

let bench;
/** Labs start and stop one at a time, so that Ctrl-C can wait for one that is starting. */
let queue = Promise.resolve();
const enqueue = (job) => (queue = mayFail(queue).then(job));

async function stopBench() {
  if (!bench) return;
  const { lab, dir } = bench;
  bench = undefined;
  await lab.stop(); // This ends a sweep, which could otherwise start the app again.
  await app.kill();
  rmSync(dir, { recursive: true, force: true });
}

/** Replaces the lab and the app with new ones. */
function startBench() {
  return enqueue(async () => {
    await stopBench();
    // Payments to bob go through alice, who charges 5.5 sat.
    const lab = await startLab({
      nodes: 2,
      peers: ["alice", "bob"],
      channels: ["lnd:alice=16000000,15000000", "alice:bob=16000000"],
      lndFlags: ["--bitcoin.basefee=5500", "--bitcoin.feerate=0"],
      ...options.lab,
    });
    bench = new Bench(lab, mkdtempSync(join(tmpdir(), "flows-")));
    await app.start(lab, bench.dir);
    return bench;
  });
}

after(() => enqueue(stopBench));
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"])
  process.on(signal, () =>
    enqueue(() => stopBench().finally(() => process.exit(128 + constants.signals[signal]))),
  );

/** Runs a flow once without faults, and returns the reason not to sweep it, if there is one. */
async function runOnce(bench, name) {
  await bench.setUp(name);
  const reason = await bench.run();
  await setTimeout(100); // The books can be right for a moment, just before a wrong entry.
  await eventually(() => bench.check());
  return reason;
}

/** Sweeps a flow. It throws unless each failure is a known one. */
async function sweep(bench, name) {
  const { outageMs } = flows[name];
  const [exited, reviewed] = [new Set(), new Set()];
  let [fault, isLastFault, isCrashed] = ["", false, false];
  const outcome = await bench.lab
    .sweep({
      setup: () => bench.setUp(name),
      run: () => bench.run(),
      check: async () =>
        void (
          (await bench.check({ allowsReview: fault !== "" })).needsReview && reviewed.add(fault)
        ),
      crash: () => app.kill().then(() => (isCrashed = true)),
      async restart() {
        if (isCrashed) await setTimeout(outageMs ?? 0);
        else if (await Promise.race([askApp().then(() => false, isRefusal), setTimeout(2000)]))
          exited.add(fault);
        isCrashed = false;
        await app.kill().then(() => app.start(bench.lab, bench.dir));
      },
      stall: "11s",
      reboot: true,
      keepGoing: true,
      ...options.sweep,
      ...(outageMs && {
        outage: outageMs,
        stall: Math.max(outageMs, toMs(options.sweep?.stall ?? "11s")),
      }),
      log(line) {
        const [, number, count, next] = /^sweep (\d+)\/(\d+): (.*)/.exec(line) ?? [];
        if (next) [fault, isLastFault] = [next, number === count];
        (options.sweep?.log ?? console.log)(`${name}: ${line}`);
      },
    })
    .catch((error) => (error.failures?.length > 0 ? error : Promise.reject(error)));
  if (reviewed.size > 0)
    console.log(
      `${name}: Your app left funds for a person to check after ${[...reviewed].join(", ")}.`,
    );

  // In production, only an app that has exited gets restarted.
  const late = outcome.late.filter((each) => !exited.has(each));
  const failed = (outcome.failures ?? []).map(({ fault, point }) => `${fault} ${point}`);
  const unknown = [...failed, ...late].filter((each) => !accept(name, each));
  if (unknown.length === 0 && isLastFault) return eventually(() => bench.audit());
  const lateNote = `Your app kept running after ${late.join(", ")}, but caught up only when it was restarted. If it is just slow, raise settings.sweep.patience.`;
  const message = [failed.length > 0 && outcome.message, late.length > 0 && lateNote]
    .filter(Boolean)
    .join("\n");
  throw Object.assign(new Error(message), { names: unknown.map((each) => `${name}: ${each}`) });
}

const isRefusal = (error) => [error, error?.cause].some((each) => each?.code === "ECONNREFUSED");
const failedFlows = new Set();

/** Declares a test. A failure says how to accept it, and costs the lab, whose funds may still move. */
function declare(name, body) {
  test(name, { skip: skip.includes(name) }, async (t) => {
    accepted.clear();
    try {
      await body(t);
    } catch (cause) {
      failedFlows.add(name);
      await enqueue(stopBench);
      const { message, names = [`${name}: ${cause.message.split("\n")[0].trim()}`] } = cause;
      if (cause.names || !accept(name, message.split("\n")[0].trim())) {
        const hint = `\nTo accept this for now, add to settings.knownFailures: ${JSON.stringify(names).slice(1, -1)}`;
        const error = new Error(names.length > 0 ? message + hint : message);
        throw Object.assign(error, { stack: error.message });
      }
    }
    if (accepted.size > 0) t.todo(`known failure: ${[...new Set(accepted.values())].join("; ")}`);
  });
}

const { SWEEP = "" } = process.env;
assert.ok(["", "all"].includes(SWEEP), "SWEEP must be all, or not be set.");
for (const name of skip)
  assert.ok(name in flows || name === "restart", `settings.skip: there is no flow "${name}"`);
const swept = SWEEP ? Object.keys(flows) : ["withdrawal", "deposit"];

describe("without faults", () => {
  for (const name of Object.keys(flows)) {
    declare(name, async (t) => {
      const reason = await runOnce(bench ?? (await startBench()), name);
      if (reason) t.diagnostic(`${name}: ${reason}`);
    });
  }
  declare("restart", async () => {
    const current = bench ?? (await startBench());
    await current.restart();
    await setTimeout(500);
    await eventually(() => current.audit());
  });
});

describe("with faults", () => {
  for (const name of swept) {
    declare(name, async (t) => {
      if (failedFlows.has(name)) return t.skip("it fails without faults");
      const current = await startBench();
      await current.restart();
      const reason = await runOnce(current, name);
      return reason ? t.skip(reason) : sweep(current, name);
    });
  }
  const leftOut = Object.keys(flows).length - swept.length;
  if (leftOut > 0)
    test(`the other ${leftOut} flows`, { skip: "not swept; set SWEEP=all, as in a nightly job" });
});
