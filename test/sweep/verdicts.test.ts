import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { nextTurn, poll } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { type SweepOptions, startLab } from "@leaderlab/lab-core";
import { lightning } from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";
import { addInvoice, callRest } from "../harness/lab-app.ts";
import { address, deposit, flows, labOptions, quietAndPatient, sweepWallet } from "./flows.ts";
import { Wallet } from "./wallet.ts";

const nothing = () => {};
const impatient = { log: nothing, patience: "2s" };
const failure = (message: RegExp) => ({ code: "LAB_SWEEP_FAILED", message });
const inconclusive = (message: RegExp) => ({ code: "LAB_SWEEP_INCONCLUSIVE", message });

test("a pass names what it played and what it did not reach, and shows its progress", async () => {
  await using lab = await startLab({ nodes: 2, ttl: "1h" });
  const lines: string[] = [];
  let runCount = 0;
  const report = await lab.sweep({
    ...quietAndPatient,
    only: "kill",
    async run() {
      if (runCount++ === 0) await callRest(lab, "/v1/getinfo");
      await addInvoice(lab, 1000);
    },
    check: ({ gainedMsat }) => assert.equal(gainedMsat, 0),
    log: (line) => lines.push(line),
  });
  assert.deepEqual(report.played, ["kill before:AddInvoice", "kill lost:AddInvoice"]);
  assert.deepEqual(report.unreached, ["kill lost:GetInfo"]);
  assert.match(report.message, /2 failovers, at 2 of its 3 points.*kill lost:GetInfo/s);
  assert.deepEqual([lines.length, lines.at(-1)], [7, report.message]);
  assert.equal(lab.timeline.events.filter(({ kind }) => kind === "killed").length, 2);
});

test("a sweep that proves nothing is inconclusive, and bad options are refused", async () => {
  await using lab = await startLab();
  const sweep = (options: object) =>
    lab.sweep({
      log: nothing,
      patience: 0,
      run: () => addInvoice(lab, 1),
      check: nothing,
      ...options,
    });
  const cause = new Error("no such \u001b[2Jaccount\u0008");
  await assert.rejects(sweep({ run: nothing }), inconclusive(/passed no point/));
  await assert.rejects(
    sweep({ only: "in-flight", patience: "1m" }),
    inconclusive(/did not reach in-flight/),
  );
  for (const path of ["/v1/getinfo", `/v1/invoice/${"0".repeat(64)}`]) {
    const run = () => callRest(lab, path).catch(nothing);
    await assert.rejects(sweep({ run }), inconclusive(/passed no point/));
  }
  await assert.rejects(sweep({ check: () => false }), inconclusive(/without a fault/));
  await assert.rejects(sweep({ run: () => Promise.reject(cause) }), {
    ...inconclusive(/no such account\\x08/),
    cause,
  });
  for (const bad of [{ check: undefined }, { only: "freeze" }, { patience: "2h" }, { outrage: 1 }])
    await assert.rejects(sweep(bad), { code: "LAB_INVALID_ARGUMENT" });
});

test("a sweep excludes another, and ends when the lab stops during its failover", async () => {
  await using lab = await startLab({ nodes: 2 });
  const options: SweepOptions = {
    ...quietAndPatient,
    run: () => addInvoice(lab, 1),
    check: nothing,
    outage: "1h",
  };
  const killed = new Promise((resolve) =>
    lab.timeline.onEvent(({ kind }) => kind === "killed" && resolve(kind)),
  );
  const rejected = assert.rejects(lab.sweep(options), { code: "LAB_STOPPED" });
  await assert.rejects(lab.sweep(options), { code: "LAB_CONFLICT" });
  await assert.rejects(lab.failAt("unpaid"), { code: "LAB_CONFLICT" });
  await killed;
  await lab.stop();
  await rejected;
});

describe("an app that goes wrong", { concurrency: true }, () => {
  for (const [bug, flow, only, finding] of [
    ["no-catch-up", deposit, "kill unpaid", /never told that invoice/],
    ["settle-error-ignored", flows.escrow, "kill before:SettleInvoice", /still holds an HTLC/],
    ["sendcoins-retry", flows.onChain, "stop lost:SendCoins", /2 payments.*but only 1/],
  ] as const) {
    test(`fails for ${bug} even if its check sees nothing`, async () => {
      await using lab = await startLab(labOptions);
      const patience = bug === "sendcoins-retry" ? "2m" : "2s";
      await assert.rejects(
        sweepWallet(lab, flow, { patience, only, check: nothing }, bug),
        failure(finding),
      );
    });
  }

  test("is told to repeat its lookup, and not how to subscribe, if it polls", async () => {
    await using lab = await startLab({ nodes: 2 });
    const sweep = lab.sweep({
      ...impatient,
      only: "kill lost:ListInvoices:SETTLED",
      async run() {
        await lab.counterparty.pay(await addInvoice(lab, 1000));
        await callRest(lab, "/v1/invoices");
      },
      check: nothing,
    });
    await assert.rejects(sweep, failure(/never told that invoice.*until it answers/s));
  });

  test("fails at the point that has left it deaf, and not at the next one", async () => {
    await using lab = await startLab({ nodes: 2 });
    using wallet = new Wallet(lab, "no-resubscribe");
    const sweep = lab.sweep({
      ...impatient,
      only: "before:AddInvoice",
      run: () => deposit(wallet, lab),
      check: nothing,
    });
    await assert.rejects(sweep, failure(/"kill before:AddInvoice".*Later run: .*never told/s));
  });

  test("is late if a restart repairs its books, and wrong otherwise", async () => {
    await using lab = await startLab({ nodes: 2 });
    let booksMsat = 0;
    const reconcile = async () => {
      booksMsat = 0;
      for (const { amt_paid_msat } of (await callRest(lab, "/v1/invoices")).invoices)
        booksMsat += Number(amt_paid_msat);
    };
    const sweep = (restart: () => unknown, initialMsat = booksMsat) =>
      lab.sweep({
        ...impatient,
        only: "kill lost:ListInvoices:SETTLED",
        run: async () => lab.counterparty.pay(await addInvoice(lab, 1000)).then(reconcile),
        check: ({ gainedMsat }) => assert.equal(booksMsat, initialMsat + gainedMsat),
        restart,
      });
    assert.deepEqual((await sweep(reconcile)).late, ["kill lost:ListInvoices:SETTLED"]);
    await assert.rejects(sweep(nothing), failure(/after a restart/));
  });
});

test("a second payment is no pass, even if it comes in a later run or only once", async () => {
  await using lab = await startLab({ nodes: 2 });
  const send = () =>
    callRest(lab, "/v1/transactions", {
      addr: address,
      amount: 20_000,
      sat_per_vbyte: 2,
      spend_unconfirmed: true,
    });
  const sweep = (retriesLeft: number) => {
    let isQueued = false;
    const run = async () => {
      if (isQueued && retriesLeft-- > 0) await send();
      isQueued = true;
      await send();
      isQueued = false;
    };
    return lab.sweep({ ...quietAndPatient, only: "kill lost:SendCoins", run, check: nothing });
  };
  await assert.rejects(sweep(2), failure(/3 payments.* in 2 runs/));
  await assert.rejects(sweep(1), inconclusive(/overspent/));
});

test("the next failover waits for an app that subscribes again only slowly", async (t) => {
  await using lab = await startLab({ nodes: 2 });
  const follow = async () => {
    const client = createRpcClient(lab.grpcHost, { ca: Buffer.from(lab.cert) });
    const settings = { metadata: { macaroon: lab.macaroon } };
    try {
      for await (const _ of client.serverStream(lightning.methods.SubscribeInvoices, {}, settings));
    } catch {}
    client.close();
  };
  const pace = { timeoutMs: 600_000, intervalMs: 5000, signal: t.signal };
  poll(createRealClock(), follow, pace).catch(nothing);
  while ((await lab.counterparty.calls()).length === 0) await nextTurn();
  const only = "lost:SubscribeInvoices:OPEN";
  const { played } = await lab.sweep({
    ...quietAndPatient,
    only,
    run: () => addInvoice(lab, 1),
    check: nothing,
  });
  assert.deepEqual(
    played,
    ["kill", "stop", "reboot", "outage"].map((kind) => `${kind} ${only}`),
  );
});

test("an app that only polls its balance is swept, because the balance changes", async () => {
  await using lab = await startLab();
  const run = () =>
    lab.counterparty.fund("lnd", 5000).then(() => callRest(lab, "/v1/balance/blockchain"));
  const { played } = await lab.sweep({
    ...quietAndPatient,
    only: "kill",
    run,
    check: ({ gainedInRunMsat }) => assert.equal(gainedInRunMsat, 5_000_000),
  });
  assert.deepEqual(played, ["kill unconfirmed", "kill lost:WalletBalance"]);
});

test("a failed payment that succeeds when it is sent again is no overspending", async () => {
  await using lab = await startLab(labOptions);
  const retryAfterFailover: typeof deposit = async (wallet) => {
    const leader = await lab.waitForLeader();
    await lab.counterparty.failNextPayment();
    const { invoice } = await lab.counterparty.createInvoice({ satoshis: 500, payee: "bob" });
    await wallet.withdraw(invoice).catch(nothing);
    if ((await lab.waitForLeader()).name === leader.name) return;
    const isActive = async () => (await callRest(lab, "/v1/channels")).channels[0].active;
    assert.ok(await poll(createRealClock(), isActive, { timeoutMs: 60_000, intervalMs: 20 }));
    await wallet.withdraw(invoice).catch(nothing);
  };
  const only = "kill lost:SendPaymentV2:FAILED";
  const { played } = await sweepWallet(lab, retryAfterFailover, { only });
  assert.deepEqual([played, lab.status().channels[0]?.toBalance], [[only], 5_000_501]);
});

test("the default sweep fails a wallet that refunds after NOT_FOUND", async () => {
  await using lab = await startLab(labOptions);
  await assert.rejects(
    sweepWallet(lab, flows.withdrawal, { patience: "5s" }, "refund-on-not-found"),
    {
      ...failure(/App then: +TrackPaymentV2 failed with NOT_FOUND/),
      fault: "disconnect",
      point: "before:SendPaymentV2",
    },
  );
});

test("App saw names no error that the app was not sent", async () => {
  await using lab = await startLab({ nodes: 2, lndVersion: "0.18" });
  const run = async () => {
    const { invoice } = await lab.counterparty.createInvoice({ satoshis: 500 });
    await callRest(lab, "/v1/channels/transactions", { payment_request: invoice });
  };
  for (const only of ["kill in-flight", "stop in-flight"]) {
    await assert.rejects(
      lab.sweep({ ...impatient, only, run, check: nothing }),
      failure(/App saw: +SendPaymentSync was disconnected\.\n/),
    );
  }
});

test("a crash that leaves the app's connections open proves nothing", async () => {
  await using lab = await startLab();
  const options = { only: "crash", run: () => addInvoice(lab, 1), check: nothing };
  await assert.rejects(
    lab.sweep({ ...impatient, ...options, crash: nothing, restart: nothing }),
    inconclusive(/AddInvoice was still open after crash/),
  );
  assert.match(await addInvoice(lab, 1), /^lnbcrt/);
});

test("a crash is not survived if the app's own timeout has closed its connections", async () => {
  await using lab = await startLab();
  const client = createRpcClient(lab.grpcHost, { ca: Buffer.from(lab.cert) });
  const sweep = (afterTimeout: () => unknown) => {
    let timeout = new AbortController();
    const run = () => {
      timeout = new AbortController();
      const settings = { metadata: { macaroon: lab.macaroon }, signal: timeout.signal };
      return client.unary(lightning.methods.AddInvoice, {}, settings);
    };
    const expire = async () => {
      await afterTimeout();
      timeout.abort();
    };
    const crash = () => void createRealClock().setTimer(2000, expire);
    const only = "crash before:AddInvoice";
    return lab.sweep({ ...quietAndPatient, only, run, check: nothing, crash, restart: nothing });
  };
  await assert.rejects(
    sweep(nothing),
    inconclusive(/saw none take effect.*still have been running/),
  );
  const settings = { metadata: { macaroon: lab.macaroon } };
  const askAgain = () => void client.unary(lightning.methods.GetInfo, {}, settings).catch(nothing);
  await assert.rejects(sweep(askAgain), inconclusive(/still called GetInfo after crash/));
  client.close();
});

test("a pass names the reboots whose errors the app never met", async () => {
  await using lab = await startLab();
  const options = { only: "reboot before:AddInvoice", reboot: true, check: nothing };
  const { message } = await lab.sweep({
    ...quietAndPatient,
    ...options,
    run: () => addInvoice(lab, 1),
  });
  assert.match(message, /made no request .*: reboot before:AddInvoice\./);
});

test("a sweep does not count the payment that an earlier fault has left in flight", async () => {
  await using lab = await startLab();
  const run = async () => {
    const { invoice } = await lab.counterparty.createInvoice({ satoshis: 500 });
    const request = { payment_request: invoice, timeout_seconds: 60, no_inflight_updates: true };
    await callRest(lab, "/v2/router/send", request);
  };
  await lab.failAt("in-flight", { by: "stall", outage: "1h" });
  const earlier = run();
  while (lab.points().failedAt === null) await nextTurn();
  const { played } = await lab.sweep({
    ...impatient,
    only: "stall",
    stall: 1,
    run,
    check: ({ gainedInRunMsat }) => assert.equal(gainedInRunMsat, -500_000),
  });
  await earlier;
  assert.deepEqual(played, ["stall in-flight"]);
});

test("a crash that throws leaves none of the app's calls hanging", async () => {
  await using lab = await startLab();
  let call: Promise<unknown> | undefined;
  const sweep = lab.sweep({
    ...impatient,
    only: "crash",
    run: () => (call = addInvoice(lab, 1)),
    check: nothing,
    crash: () => assert.fail("no such process"),
    restart: nothing,
  });
  await assert.rejects(sweep, inconclusive(/crash failed: no such process/));
  await assert.rejects(Promise.resolve(call), { code: "ECONNRESET" });
});

test("a lookup counts although it reached a single node before its wallet was open", async () => {
  await using lab = await startLab();
  const { played } = await lab.sweep({
    ...quietAndPatient,
    only: "kill unpaid",
    // The outage is long enough for a lookup to arrive while the node is still starting.
    outage: "1s",
    async run() {
      const { r_hash, payment_request } = await callRest(lab, "/v1/invoices", { value: 1000 });
      const path = `/v1/invoice/${Buffer.from(r_hash, "base64").toString("hex")}`;
      const isSettled = async () => (await callRest(lab, path).catch(nothing))?.state === "SETTLED";
      await Promise.all([
        lab.counterparty.pay(payment_request),
        poll(createRealClock(), isSettled, { timeoutMs: 120_000, intervalMs: 50 }),
      ]);
    },
    check: nothing,
  });
  assert.deepEqual(played, ["kill unpaid"]);
});
