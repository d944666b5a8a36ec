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
const pageSize = 100;
const slowAppHint = "If your app is just slow, raise settings.sweep.patience.";

// The flows. Each gets two new users. `funded` says how many of them start with funds; the default is one.
// The books are checked against the steps that a flow takes, so it must create and pay invoices only through them.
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
    async run(steps) {
      // The balance covers both amounts, but not their routing fees too.
      const create = () => steps.createInvoice(5000, { outcome: "hold" });
      const invoices = [await create(), await create()];
      // The payee holds each payment while the other request lasts, so that the two always overlap.
      const withdrawals = invoices.map((invoice, i) =>
        withdrawAndRelease(steps, invoice, "settleInvoice", {
          whileHeld: () => withdrawals[1 - i],
        }),
      );
      await Promise.all(withdrawals);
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
      const wrapped = await wrapInvoice(invoice, 1000);
      await withdrawAndRelease({ user, counterparty }, wrapped, "cancelInvoice");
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
  "withdrawal of an amount out of range": {
    funded: 0,
    async run({ user, createInvoice, forgeAmount, withSlowNode, mayRefuse }) {
      // DecodePayReq reports this amount as -2,000,000 sat, so reserving it would credit the user.
      const forged = forgeAmount(await createInvoice(1), 2n ** 64n - 2_000_000_000n);
      const invoice = await createInvoice(3000);
      await withSlowNode(async () => {
        // The credit would last only until the payment fails, so try to spend it meanwhile.
        let isOver = false;
        void mayRefuse(user.withdraw(forged)).then(() => (isOver = true));
        while (!isOver) await mayFail(setTimeout(20).then(() => user.withdraw(invoice)));
      });
    },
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
  const wasHeld = await withdrawAndRelease({ user, counterparty }, invoice, release, {
    // After a fault, the app may still send the payment, although the user's request has ended.
    graceMs: 4000,
    // Some apps look up a pending payment when they are asked for the balance.
    whileHeld: () => user.balance(),
  });
  assert.ok(wasHeld, "the app did not send the payment");
}

/**
 * Withdraws to a hold invoice, and releases the payment after `whileHeld`, or after a second at most.
 * Returns whether the payment arrived, up to `graceMs` after the request had ended.
 */
async function withdrawAndRelease({ user, counterparty }, invoice, release, timing = {}) {
  const { graceMs = 0, whileHeld } = timing;
  const withdrawal = mayFail(user.withdraw(invoice));
  let isOver = false;
  void withdrawal
    .then(() => setTimeout(graceMs, undefined, { ref: false }))
    .then(() => (isOver = true));
  const isHeld = async () => (await counterparty.lookupInvoice(invoice)).state === "held";
  await mayFail(eventually(async () => assert.ok(isOver || (await isHeld()))));
  const wasHeld = await isHeld();
  if (wasHeld && whileHeld) await Promise.race([mayFail(whileHeld()), setTimeout(1000)]);
  await counterparty[wasHeld ? release : "cancelInvoice"](invoice);
  await withdrawal;
  return wasHeld;
}

/** Encodes a bech32 string from its prefix and its data, which has no checksum yet. */
function encodeBech32(prefix, data) {
  const alphabet = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
  const generator = [0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3];
  const bytes = [...Buffer.from(prefix)];
  const values = [...bytes.map((byte) => byte >> 5), 0, ...bytes.map((byte) => byte & 31)];
  values.push(...[...data].map((letter) => alphabet.indexOf(letter)), 0, 0, 0, 0, 0, 1);
  let checksum = 1;
  for (const value of values) {
    const top = checksum >> 25;
    checksum = ((checksum & 0x1ffffff) << 5) ^ value;
    for (const [bit, term] of generator.entries()) if (top & (1 << bit)) checksum ^= term;
  }
  const digits = [...checksum.toString(32).padStart(6, "0")];
  return `${prefix}1${data}${digits.map((digit) => alphabet[parseInt(digit, 32)]).join("")}`;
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
    const message = `no deposit was credited\n${slowAppHint}`;
    await eventually(async () => assert.ok((await account.balance()) > 0, message), "20s");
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
  /** Changes an invoice's amount. Its signature then names a node that does not exist. */
  function forgeAmount(invoice, msat) {
    const [, prefix, data] = /^([a-z]+).*1(.*).{6}$/.exec(invoice);
    return record(encodeBech32(`${prefix}${msat / 100n}n`, data), { sats: 0, isForged: true });
  }
  /** Delays the calls that start a payment while `act` runs. */
  async function withSlowNode(act) {
    const leader = await lab.waitForLeader();
    leader.override({
      callDelayMs: { SendPaymentV2: 500, SendPaymentSync: 500, SendPayment: 500 },
    });
    await act().finally(() => leader.override({ callDelayMs: {} }));
  }
  return {
    user: watch(user),
    other: watch(other),
    pay,
    fund,
    createInvoice,
    wrapInvoice,
    forgeAmount,
    withSlowNode,
    callPeer,
    counterparty,
  };
}

/** Lists the pairs of balances, before any fees, that could rightly follow from a run's invoices. */
function listOutcomes(users, invoices) {
  let outcomes = [users.map(() => ({ sats: 0, hasPaid: false }))];
  for (const { sats, owner, payers, receivedSats, isReportedPaid, isSettled } of invoices) {
    // The app may have paid one of its own invoices in its books, even if the request has failed.
    const choices = owner || isSettled ? [...payers] : [];
    if (choices.length === 0 || (owner && !isReportedPaid)) choices.push(undefined);
    const book = (outcome, payer) =>
      outcome.map((before, i) => {
        const creditSats = users[i] === owner ? receivedSats + (payer ? sats : 0) : 0;
        if (users[i] !== payer) return { ...before, sats: before.sats + creditSats };
        return { sats: before.sats + creditSats - sats, hasPaid: true };
      });
    outcomes = outcomes.flatMap((outcome) => choices.map((payer) => book(outcome, payer)));
  }
  return outcomes;
}

const round = (sats) => Math.round(1000 * sats) / 1000;
// The app may keep its fees, and round against a user by less than a satoshi. It may never lose anything.
const isTooHigh = (sats, expected) => round(sats - expected) > 0;
const isTooLow = (sats, expected) => round(expected - sats) >= feeSats + 1;

/** Reports what is wrong with the balances of a run's two users. */
function checkBooks({ name, users, invoices }, balances, nodeGainSats) {
  let gainSats = nodeGainSats;
  for (const { sats, owner, isReportedPaid, isSettled, isOtherApp } of invoices.values()) {
    if (isSettled && isOtherApp) gainSats -= sats;
    if (isReportedPaid && !isSettled && !owner)
      report(name, "an unpaid invoice was reported as paid", "its payee has received nothing");
  }
  const total = balances[0] + balances[1];
  const fail = (what, more = "") =>
    report(
      name,
      what,
      `the users have ${balances.join(" + ")} sat, and the node gained ${round(gainSats)}${more}`,
    );
  if (Math.min(...balances) < 0) fail("a user is overdrawn");
  const excessSats = isTooHigh(total, gainSats) ? round(total - gainSats) : 0;
  const missingSats = isTooLow(total, gainSats) ? round(gainSats - total) : 0;
  if (excessSats > 0) fail(`the app loses ${excessSats} sat`);
  if (missingSats > 0) fail(`the users lose ${missingSats} sat`);

  // The sum is right, or off by a known failure, so whatever else a payer lacks is the routing fee.
  const fits = ({ sats, hasPaid }, i) =>
    !isTooHigh(balances[i], sats + excessSats) &&
    (hasPaid || !isTooLow(balances[i], sats - missingSats));
  const outcomes = listOutcomes(users, invoices.values());
  if (outcomes.some((outcome) => outcome.every(fits))) return;
  const expected = new Set(outcomes.map((outcome) => outcome.map(({ sats }) => sats).join(" + ")));
  fail("the wrong user has the money", `; expected ${[...expected].join(" or ")}, less fees`);
}

/** Returns the balances of a run's users, and whether they include funds that are under review. */
async function readBalances(users, allowsReview) {
  const read = (user) => Promise.all([user.balance(), (allowsReview && user.underReview?.()) || 0]);
  const accounts = await Promise.all(users.map(read));
  assert.ok(
    accounts.flat().every(Number.isFinite),
    `a balance is not a number: ${JSON.stringify(accounts)}`,
  );
  return {
    balances: accounts.map(([sats, reviewSats]) => round(sats + reviewSats)),
    needsReview: accounts.some(([, reviewSats]) => reviewSats > 0),
  };
}

/** Reports a run whose books were right and no longer are. The app may still return a part of its fee. */
async function checkAgain(run) {
  const { balances: before, gainSats, needsReview } = run.verified;
  const { balances } = await readBalances(run.users, needsReview);
  if (balances.every((sats, i) => sats === before[i])) return;
  try {
    checkBooks(run, balances, gainSats);
  } catch {
    const facts = `the users of "${run.name}" had ${before.join(" + ")} sat, and now have ${balances.join(" + ")}`;
    report(run.name, "a balance changed later", facts);
  }
}

/** Runs flows on one lab and one app, and keeps the books of all their users. */
class Harness {
  /** The earlier runs, whose books must stay right. */
  #earlier = [];
  #run;

  constructor(lab, dir) {
    Object.assign(this, { lab, dir });
  }

  async setUp(name) {
    // A failure may have damaged any account, and must not be blamed on the next run too.
    this.#earlier = this.#run?.verified ? [...this.#earlier, this.#run] : [];
    const run = { name, invoices: new Map(), startMsat: this.lab.status().gainedMsat };
    this.#run = run;
    run.users = [await app.createUser(), await app.createUser()];
    run.steps = createSteps(this.lab, run.users, run.invoices);
    const funded = [run.steps.user, run.steps.other].slice(0, flows[name].funded ?? 1);
    const invoices = [];
    for (const [i, user] of funded.entries()) invoices.push(await user.deposit(10_000 - 2000 * i));
    for (const [i, user] of funded.entries()) await run.steps.fund(user, invoices[i]);
    // The other user comes last, which exposes an app that books to the latest user it has seen.
    await run.steps.other.balance();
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
    const { balances, needsReview } = await readBalances(run.users, allowsReview);
    // Checking all earlier users after each fault would be slow, so most wait for the end of the test.
    await this.audit([...this.#earlier.slice(0, 1), ...this.#earlier.slice(-1)]);
    for (const [invoice, entry] of run.invoices) {
      if (entry.owner || entry.isForged) continue;
      entry.isSettled = (await this.lab.counterparty.lookupInvoice(invoice)).state === "settled";
    }
    checkBooks(run, balances, gainSats);
    run.verified = { balances, gainSats, needsReview };
    return { needsReview };
  }

  /** Throws unless the books of runs that have passed their check are still right. */
  async audit(runs = [...this.#earlier, this.#run]) {
    for (const run of runs) if (run.verified) await checkAgain(run);
  }

  /** Kills the app, and starts it again unless the lab has been stopped meanwhile. */
  restart(whileDown) {
    return enqueue(async () => {
      await app.kill();
      await whileDown?.();
      if (harness === this) await app.start(this.lab, this.dir);
    });
  }
}

// The tests.

/** A failure, with the entries of `knownFailures` that would accept it. */
class Failure extends Error {
  constructor(message, flow, entries = []) {
    super(message);
    const list = entries.map((entry) => JSON.stringify(`${flow}: ${entry}`)).join(", ");
    const hint = list && `\nTo accept this for now, add to settings.knownFailures: ${list}`;
    // The test runner prints the stack, whose other frames would not help here.
    this.name = "Failure";
    this.stack = `Failure: ${message}${hint}${/\n +at .*/.exec(this.stack)}`;
  }
}

/** The entries of `knownFailures` that the current test has used. */
const accepted = new Set();

/** Whether a failure is in `knownFailures`. An entry may leave out the flow, and end after any word. */
function accept(flow, what) {
  const entry = knownFailures.find((known) => {
    const words = known.startsWith(`${flow}: `) ? known.slice(`${flow}: `.length) : known;
    return `${what} `.startsWith(`${words} `);
  });
  if (entry) accepted.add(entry);
  return entry !== undefined;
}

/** Throws unless the failure is a known one. */
function report(flow, what, facts) {
  if (!accept(flow, what)) throw new Failure(`${what}: ${facts}`, flow, [what]);
}

/** Throws unless the first line of an error is a known failure. */
function reportError(flow, error) {
  const message = String(error?.message ?? error).trim() || "an error without a message";
  const what = message.split("\n")[0].trim();
  if (!accept(flow, what)) throw new Failure(message, flow, [what]);
}

const unitMs = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };
const toMs = (duration) =>
  Number(duration) ||
  [...String(duration).matchAll(/([\d.]+)(ms|s|m|h)/g)].reduce(
    (ms, [, n, unit]) => ms + n * unitMs[unit],
    0,
  );

/** Repeats `attempt` until it stops throwing, for as long as a sweep's patience allows. */
async function eventually(attempt, defaultPatience = "10s") {
  const deadline = AbortSignal.timeout(Math.ceil(toMs(options.sweep?.patience || defaultPatience)));
  for (let delayMs = 20; ; delayMs = Math.min(1.5 * delayMs, 500)) {
    try {
      return await attempt();
    } catch (error) {
      if (deadline.aborted) throw error;
    }
    await setTimeout(delayMs);
  }
}

/** Throws if a setting is malformed, because such a setting could hide a failure. */
function checkSettings() {
  const isFlow = (name) => Object.hasOwn(flows, name) || name === "restart";
  const demand = (isValid, message) => assert.ok(isValid, new Failure(`settings.${message}`));
  for (const [key, list] of Object.entries({ skip, knownFailures })) {
    const isValid = Array.isArray(list) && list.every((entry) => typeof entry === "string");
    demand(isValid, `${key} must be an array of strings.`);
  }
  for (const name of skip) demand(isFlow(name), `skip: there is no flow "${name}".`);
  for (const entry of knownFailures) {
    const advice = "Add the entry that its failure prints, or put the flow into settings.skip.";
    demand(!isFlow(entry), `knownFailures: "${entry}" is a whole flow. ${advice}`);
  }
  demand(Number.isFinite(feeSats) && feeSats >= 0, "feeSats must be a number, 0 or more.");
  const patienceMs = toMs(options.sweep?.patience || "10s");
  demand(patienceMs > 0, 'sweep.patience must be a duration, such as "30s".');
  for (const key of Object.keys(options))
    if (key !== "lab" && key !== "sweep") console.warn(`settings.${key} is not a setting.`);
}

checkSettings();

let harness;
/** Labs and apps start and stop one at a time, so that Ctrl-C can wait for one that is starting. */
let queue = Promise.resolve();
const enqueue = (job) => (queue = mayFail(queue).then(job));

async function stopHarness() {
  if (!harness) return;
  const { lab, dir } = harness;
  harness = undefined;
  try {
    await app.kill();
  } finally {
    await lab.stop();
    rmSync(dir, { recursive: true, force: true });
  }
}

// Payments to bob go through alice, who charges 5.5 sat.
const labOptions = {
  nodes: 2,
  peers: ["alice", "bob"],
  channels: ["lnd:alice=16000000,15000000", "alice:bob=16000000"],
  ...options.lab,
  lndFlags: [...(options.lab?.lndFlags ?? []), "--bitcoin.basefee=5500", "--bitcoin.feerate=0"],
};

/** Gives the node more invoices and payments than lnd lists at once, as any node in use has. */
async function addHistory({ counterparty }) {
  const create = async (payee) =>
    (await counterparty.createInvoice({ satoshis: 1, payee })).invoice;
  for (let count = 0; count <= pageSize; count++) {
    await create("lnd");
    await counterparty.pay(await create("alice"), { from: "lnd" });
  }
}

/** Replaces the app with a new one, and starts a lab unless one is running. */
function startHarness() {
  return enqueue(async () => {
    const previous = harness;
    if (previous) {
      await app.kill();
      rmSync(previous.dir, { recursive: true, force: true });
    }
    const lab = previous?.lab ?? (await startLab(labOptions));
    harness = new Harness(lab, mkdtempSync(join(tmpdir(), "flows-")));
    if (!previous) await addHistory(lab);
    await app.start(lab, harness.dir);
    return harness;
  });
}

after(() => enqueue(stopHarness));
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) {
  process.on(signal, () => {
    const exit = () => process.exit(128 + constants.signals[signal]);
    void enqueue(() => stopHarness().finally(exit));
    void setTimeout(20_000).then(exit); // The adapter's start or kill may hang.
  });
}

/** Runs a flow once without faults, and returns the reason not to sweep it, if there is one. */
async function runOnce(harness, name) {
  await harness.setUp(name);
  const reason = await harness.run().catch((error) => {
    reportError(name, error);
    return "a known failure cuts it short";
  });
  await setTimeout(100); // The books can be right for a moment, just before a wrong entry.
  await eventually(() => harness.check());
  return reason;
}

/** Sweeps a flow. Returns its report or its error, and the faults after which the app had exited. */
async function sweep(harness, name) {
  const { outageMs } = flows[name];
  const { stall = "11s", log = console.log, ...sweepOptions } = options.sweep ?? {};
  const [exited, reviewed] = [new Set(), new Set()];
  let [fault, isComplete, hasCrashed] = ["", false, false];
  const outcome = await harness.lab
    .sweep({
      setup: () => harness.setUp(name),
      run: () => harness.run(),
      async check() {
        const { needsReview } = await harness.check({ allowsReview: fault !== "" });
        if (needsReview) reviewed.add(fault);
      },
      async crash() {
        await app.kill();
        hasCrashed = true;
      },
      async restart() {
        // This request must not reach lnd, or the report would take it for the app's reaction.
        if (!hasCrashed && (await probeApp((user) => user.balance())) === "refused")
          exited.add(fault);
        await harness.restart(() => hasCrashed && setTimeout(outageMs ?? 0));
        hasCrashed = false;
      },
      log(line) {
        const [, number, count, next] = /^sweep (\d+)\/(\d+): (.*)/.exec(line) ?? [];
        if (next) [fault, isComplete] = [next, number === count];
        log(`${name}: ${line}`);
      },
      reboot: true,
      keepGoing: true,
      stall,
      ...sweepOptions,
      ...(outageMs && { outage: outageMs, stall: Math.max(outageMs, toMs(stall)) }),
    })
    .catch((error) => (error.failures?.length > 0 ? error : Promise.reject(error)));
  if (reviewed.size > 0)
    log(`${name}: Your app left funds for a person to check after ${[...reviewed].join(", ")}.`);
  return { outcome, exited, isComplete };
}

/** Throws unless each failure of a sweep is a known one. */
function judgeSweep(name, { outcome, exited, isComplete }) {
  const failed = (outcome.failures ?? []).map(({ fault, point }) => `${fault} ${point}`);
  // In production, nothing restarts an app that keeps running.
  const late = outcome.late.filter((fault) => !exited.has(fault));
  const unknown = [...failed, ...late].filter((fault) => !accept(name, fault));
  if (unknown.length === 0 && isComplete) return;
  const lines = failed.length > 0 ? [outcome.message] : [];
  if (late.length > 0) {
    lines.push(
      `Your app kept running after ${late.join(", ")}, but caught up only when it was restarted. ${slowAppHint}`,
    );
  }
  throw new Failure(lines.join("\n"), name, unknown);
}

/** Makes a request as a new user. Returns "answered", "refused" if the app's port is closed, or "failed". */
function probeApp(act) {
  const ask = async () => act(await app.createUser());
  const classify = (error) =>
    [error?.code, error?.cause?.code].includes("ECONNREFUSED") ? "refused" : "failed";
  // An adapter may wait for the app to come back.
  const timeout = setTimeout(5000, "failed", { ref: false });
  return Promise.race([ask().then(() => "answered", classify), timeout]);
}

/** Throws if the app still answers, because a crash that kills nothing would pass any app. */
async function assertDown() {
  if ((await probeApp((user) => user.deposit(1000))) === "answered")
    throw new Failure(
      "The app still answers after the adapter's kill. Kill its whole process group.",
    );
}

/** Throws unless the app dies when it is killed, and has the same books once it is back. */
async function checkRestart(harness) {
  // Fund a user first, because a new app may still be creating its database.
  await harness.setUp("withdrawal");
  await eventually(() => harness.check());
  await harness.restart(assertDown);
  await setTimeout(500); // The app may book something again while it starts.
  await eventually(() => harness.audit());
  hasRestarted = true;
}

let hasRestarted = false;
const failedFlows = new Set();

/** Declares a test. Any failure, even a known one, may leave a payment pending, so it stops the lab. */
function declare(name, body) {
  test(name, { skip: skip.includes(name) }, async (t) => {
    accepted.clear();
    try {
      await body(t);
    } catch (error) {
      failedFlows.add(name);
      await enqueue(stopHarness);
      throw error;
    }
    if (accepted.size === 0) return;
    t.todo(`known failure: ${[...accepted].join("; ")}`);
    await enqueue(stopHarness);
  });
}

const { SWEEP = "" } = process.env;
assert.ok(["", "all"].includes(SWEEP), "SWEEP must be all, or not be set.");
const swept = SWEEP ? Object.keys(flows) : ["withdrawal", "deposit"];

describe("without faults", () => {
  for (const name of Object.keys(flows)) {
    declare(name, async (t) => {
      const reason = await runOnce(harness ?? (await startHarness()), name);
      if (reason) t.diagnostic(`${name}: ${reason}`);
    });
  }
  declare("restart", async () => checkRestart(harness ?? (await startHarness())));
});

describe("with faults", () => {
  for (const name of swept) {
    declare(name, async (t) => {
      if (failedFlows.has(name)) return t.skip("it fails without faults");
      const current = await startHarness();
      if (!hasRestarted) await checkRestart(current);
      const reason = await runOnce(current, name);
      if (reason) return t.skip(reason);
      judgeSweep(name, await sweep(current, name));
      await eventually(() => current.audit());
    });
  }
  const leftOut = Object.keys(flows).length - swept.length;
  if (leftOut > 0)
    test(`the other ${leftOut} flows`, { skip: "not swept; set SWEEP=all, as in a nightly job" });
});
