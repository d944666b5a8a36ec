import assert from "node:assert/strict";
import { request } from "node:https";
import { test } from "node:test";
import { nextTurn } from "@leaderlab/clock";
import { type Lab, startLab } from "@leaderlab/lab-core";
import * as lnd from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";
import { WebSocket } from "ws";
import { addInvoice, callRest } from "../harness/lab-app.ts";

const options = { timeout: 120_000 };
const labOptions = { nodes: 2, ttl: "1h", web: false };
const createTlsOptions = ({ cert, macaroon }: Lab) => ({
  ca: cert,
  headers: { "Grpc-Metadata-macaroon": macaroon },
});

/** Each function sends a payment, reports the text of its updates, and settles when the call ends. */
const transports: Record<
  string,
  (lab: Lab, body: object, onText: (text: unknown) => void) => Promise<unknown>
> = {
  async gRPC({ grpcHost, cert, macaroon }, body, onText) {
    const client = createRpcClient(grpcHost, { ca: Buffer.from(cert) });
    try {
      const updates = client.serverStream(lnd.router.methods.SendPaymentV2, body, {
        metadata: { macaroon },
      });
      for await (const { status } of updates) onText(status);
    } finally {
      client.close();
    }
  },
  REST: (lab, body, onText) =>
    new Promise((resolve) => {
      request(`${lab.restUrl}/v2/router/send`, {
        ...createTlsOptions(lab),
        method: "POST",
        agent: false,
      })
        .on("response", (response) => response.on("data", onText).on("close", resolve))
        .on("error", resolve)
        .end(JSON.stringify(body));
    }),
  WebSocket: (lab, body, onText) =>
    new Promise((resolve) => {
      const socket = new WebSocket(
        `${lab.restUrl}/v2/router/send?method=POST`,
        createTlsOptions(lab),
      );
      socket.on("open", () => socket.send(JSON.stringify(body)));
      socket.on("message", onText).on("error", resolve).on("close", resolve);
    }),
};

for (const [name, send] of Object.entries(transports)) {
  test(`the leader fails exactly at each point of a payment over ${name}`, options, async () => {
    await using lab = await startLab(labOptions);
    for (const [point, by, told, stored] of [
      ["before:SendPaymentV2", "stop", [], undefined],
      ["lost:SendPaymentV2:SUCCEEDED", "kill", ["IN_FLIGHT"], "SUCCEEDED"],
      ["lost:SendPaymentV2:SUCCEEDED", "stop", ["IN_FLIGHT"], "SUCCEEDED"],
      ["in-flight", "kill", ["IN_FLIGHT"], "IN_FLIGHT"],
    ] as const) {
      const { invoice } = await lab.counterparty.createInvoice({ satoshis: 1000 });
      const leader = lab.node("lnd");
      await lab.failAt(point, { by });
      const texts: unknown[] = [];
      await send(lab, { payment_request: invoice, timeout_seconds: 600 }, (text) =>
        texts.push(text),
      ).catch(() => {});
      assert.deepEqual([...new Set(texts.join().match(/IN_FLIGHT|SUCCEEDED/g))], told, point);
      assert.deepEqual([lab.points().failedAt, lab.points().armed], [point, null]);
      assert.notEqual((await lab.waitForLeader()).name, leader.name);
      const { payments } = await callRest(lab, "/v1/payments?include_incomplete=true");
      assert.equal(payments.at(-1)?.status, stored, point);
    }
  });
}

test("polls and earlier invoices add no points, and shift no numbers", options, async () => {
  await using lab = await startLab({ web: false });
  await lab.counterparty.pay(await addInvoice(lab, 1));
  await addInvoice(lab, 2);
  await lab.failAt(null);
  for (const value of [3, 4]) {
    await lab.counterparty.pay(await addInvoice(lab, value));
    for (let poll = 0; poll < value; poll++) await callRest(lab, "/v1/invoices");
  }
  const each = [
    "before:AddInvoice",
    "lost:AddInvoice",
    "unpaid",
    "released",
    "lost:ListInvoices:SETTLED",
  ];
  assert.deepEqual(lab.points().passed, [
    ...each,
    "lost:ListInvoices",
    ...each.map((point) => `${point}#2`),
  ]);
});

test(
  "at unpaid, the successor is paid before an app that never pauses can reach it",
  options,
  async () => {
    // With lag, the successor serves for a while before it can be paid.
    await using lab = await startLab({ ...labOptions, lag: 1 });
    const invoice = await addInvoice(lab, 1000);
    await lab.failAt("unpaid");
    const paid = lab.counterparty.pay(invoice);
    while (lab.status().leader === "lnd-1") await nextTurn();
    let reply: { invoices?: { state: string }[] } | undefined;
    while (!reply?.invoices) reply = await callRest(lab, "/v1/invoices").catch(() => undefined);
    assert.equal(reply.invoices[0]?.state, "SETTLED");
    assert.equal((await paid).status, "settled");
  },
);

test(
  "a payment over the app's own route stays in flight through the failover",
  options,
  async () => {
    await using lab = await startLab(labOptions);
    const { invoice, paymentHash } = await lab.counterparty.createInvoice({ satoshis: 1000 });
    const { destination, payment_addr } = await callRest(lab, `/v1/payreq/${invoice}`);
    const toBase64 = (hex: string) => Buffer.from(hex, "hex").toString("base64");
    const hops = { hop_pubkeys: [toBase64(destination)], final_cltv_delta: 200 };
    const { route } = await callRest(lab, "/v2/router/route", {
      amt_msat: 1_000_000,
      payment_addr,
      ...hops,
    });
    await lab.failAt("in-flight");
    await assert.rejects(
      callRest(lab, "/v2/router/route/send", { payment_hash: toBase64(paymentHash), route }),
    );
    await lab.waitForLeader();
    const readStatus = async () =>
      (await callRest(lab, "/v1/payments?include_incomplete=true")).payments[0].status;
    assert.equal(await readStatus(), "IN_FLIGHT");
    while ((await readStatus()) === "IN_FLIGHT");
    assert.equal(await readStatus(), "SUCCEEDED");
  },
);

test(
  "arming another point ends a long outage, and pay waits only for the failover at a point",
  options,
  async () => {
    await using lab = await startLab(labOptions);
    await lab.failAt("before:AddInvoice", { outage: "1h" });
    await assert.rejects(addInvoice(lab, 1000));
    await lab.failAt("unpaid");
    await lab.counterparty.pay(await addInvoice(lab, 1000));
    const invoice = await addInvoice(lab, 1000);
    await lab.node("lnd").kill();
    await assert.rejects(lab.counterparty.pay(invoice), { reason: "payee_offline" });
  },
);

const sendRequest = (payment_request: string) => ({
  payment_request,
  timeout_seconds: 600,
  no_inflight_updates: true,
});

for (const [name, send] of Object.entries(transports)) {
  test(
    `after a disconnect over ${name}, lnd answers NOT_FOUND and then pays`,
    options,
    async () => {
      await using lab = await startLab(labOptions);
      const { invoice, paymentHash } = await lab.counterparty.createInvoice({ satoshis: 1000 });
      const id = `${Buffer.from(paymentHash, "hex").toString("base64url")}=`;
      const track = () => callRest(lab, `/v2/router/track/${id}?no_inflight_updates=true`);
      await lab.failAt("before:SendPaymentV2", { by: "disconnect" });
      await send(lab, sendRequest(invoice), (text) => assert.fail(String(text))).catch(() => {});
      assert.equal((await track()).error.message, "payment isn't initiated");
      await lab.failAt(null);
      while ((await track()).result?.status !== "SUCCEEDED");
      assert.deepEqual([lab.status().gainedMsat, lab.status().leader], [-1_000_000, "lnd-1"]);
    },
  );
}

test("after a disconnect, a payment that is sent again comes second", options, async () => {
  await using lab = await startLab({ web: false, lndVersion: "0.18" });
  const { invoice } = await lab.counterparty.createInvoice({ satoshis: 1000, outcome: "hold" });
  await lab.failAt("before:SendPayment", { by: "disconnect", outage: "1h" });
  const client = createRpcClient(lab.grpcHost, { ca: Buffer.from(lab.cert) });
  const metadata = { macaroon: lab.macaroon };
  const call = client.bidi(lnd.lightning.methods.SendPayment, { metadata });
  call.send({ payment_request: invoice });
  await assert.rejects(call[Symbol.asyncIterator]().next(), { code: "UNAVAILABLE" });
  client.close();
  const { error } = await callRest(lab, "/v2/router/send", sendRequest(invoice));
  assert.equal(error.message, "payment is in transition");
});

test("a reboot ends a payment's stream, and answers with each startup error", options, async () => {
  await using lab = await startLab(labOptions);
  const { invoice } = await lab.counterparty.createInvoice({ satoshis: 1000 });
  await lab.failAt("in-flight", { by: "reboot", outage: "1h" });
  const { error } = await callRest(lab, "/v2/router/send", sendRequest(invoice));
  const messages = [error.message];
  while (messages.length < 4) messages.push((await callRest(lab, "/v1/payments")).message);
  assert.deepEqual(messages, [
    "routerrpc server shutting down",
    "waiting to start, RPC services not available",
    "wallet locked, unlock it to enable full RPC access",
    "the RPC server is in the process of starting up, but not yet ready to accept calls",
  ]);
  await lab.failAt(null);
  assert.equal((await callRest(lab, "/v1/payments?include_incomplete=true")).payments.length, 1);
});

test("a rebooting node reports the states that its errors name", options, async () => {
  await using lab = await startLab(labOptions);
  await lab.failAt("before:AddInvoice", { by: "reboot", outage: "1h" });
  await assert.rejects(addInvoice(lab, 1));
  const client = createRpcClient(lab.grpcHost, { ca: Buffer.from(lab.cert) });
  const updates = client.serverStream(lnd.state.methods.SubscribeState, {})[Symbol.asyncIterator]();
  const streamed = [(await updates.next()).value.state];
  const getState = async () => (await callRest(lab, "/v1/state")).state;
  const unlock = async () =>
    (await callRest(lab, "/v1/unlockwallet", { wallet_password: "eHh4eHh4eHg=" })).message;
  assert.deepEqual(
    [
      await getState(),
      await getState(),
      await unlock(),
      await getState(),
      await unlock(),
      await getState(),
    ],
    [
      "WAITING_TO_START",
      "WAITING_TO_START",
      "waiting to start, RPC services not available",
      "LOCKED",
      "wallet already unlocked, WalletUnlocker service is no longer available",
      "UNLOCKED",
    ],
  );
  await lab.failAt(null);
  while (streamed.length < 5) streamed.push((await updates.next()).value.state);
  client.close();
  assert.deepEqual(streamed, [
    "WAITING_TO_START",
    "LOCKED",
    "UNLOCKED",
    "RPC_ACTIVE",
    "SERVER_ACTIVE",
  ]);
  assert.equal(await getState(), "SERVER_ACTIVE");
});

for (const [name, send] of Object.entries(transports)) {
  test(`an abort ends only the payment call over ${name}, and lnd pays`, options, async () => {
    await using lab = await startLab(labOptions);
    const { invoice, paymentHash } = await lab.counterparty.createInvoice({ satoshis: 1000 });
    const client = createRpcClient(lab.grpcHost, { ca: Buffer.from(lab.cert) });
    using _closing = { [Symbol.dispose]: () => client.close() };
    const settings = { metadata: { macaroon: lab.macaroon } };
    const other = await lab.counterparty.lookupInvoice(await addInvoice(lab, 1));
    const r_hash = Buffer.from(other.paymentHash, "hex");
    const updates = client
      .serverStream(lnd.invoices.methods.SubscribeSingleInvoice, { r_hash }, settings)
      [Symbol.asyncIterator]();
    await updates.next();

    await lab.failAt("in-flight", { by: "abort" });
    const texts: unknown[] = [];
    await send(lab, sendRequest(invoice), (text) => texts.push(text)).catch(({ message }) =>
      texts.push(message),
    );
    assert.match(texts.join(), /upstream request timeout/);
    const request = { payment_hash: Buffer.from(paymentHash, "hex"), no_inflight_updates: true };
    const outcomes: unknown[] = [];
    const tracked = client.serverStream(lnd.router.methods.TrackPaymentV2, request, settings);
    for await (const { status } of tracked) outcomes.push(status);
    await lab.counterparty.pay(other.invoice);
    assert.deepEqual([outcomes, (await updates.next()).value?.state], [["SUCCEEDED"], "SETTLED"]);
  });
}

test("an abort ends a payment call that has only one response", options, async () => {
  await using lab = await startLab({ web: false, lndVersion: "0.18" });
  const { invoice, paymentHash } = await lab.counterparty.createInvoice({ satoshis: 1000 });
  const client = createRpcClient(lab.grpcHost, { ca: Buffer.from(lab.cert) });
  using _closing = { [Symbol.dispose]: () => client.close() };
  await lab.failAt("in-flight", { by: "abort" });
  const { SendPaymentSync } = lnd.lightning.methods;
  const settings = { metadata: { macaroon: lab.macaroon } };
  await assert.rejects(
    client.unary(SendPaymentSync as never, { payment_request: invoice } as never, settings),
    {
      code: "UNAVAILABLE",
    },
  );
  const path = `/v2/router/track/${Buffer.from(paymentHash, "hex").toString("base64url")}=`;
  const { result } = await callRest(lab, `${path}?no_inflight_updates=true`);
  assert.equal(result.status, "SUCCEEDED");
});

test("a stall delays only the payment at its point", options, async () => {
  await using lab = await startLab({ web: false });
  const [slow, fast] = [await addInvoice(lab, 1000), await addInvoice(lab, 2000)];
  await lab.failAt("unpaid", { by: "stall", outage: "1h" });
  const paid = lab.counterparty.pay(slow);
  await lab.counterparty.pay(fast);
  const { invoices } = await callRest(lab, "/v1/invoices");
  assert.deepEqual([invoices[0].state, lab.status().gainedMsat], ["OPEN", 2_000_000]);
  await lab.failAt(null);
  assert.equal((await paid).status, "settled");
});

test("a lost: point without a state matches the method's first reply", options, async () => {
  await using lab = await startLab({ web: false });
  const hash = (await lab.counterparty.lookupInvoice(await addInvoice(lab, 1))).paymentHash;
  const { invoice } = await lab.counterparty.createInvoice({ satoshis: 1000 });
  for (const [point, call] of [
    ["lost:LookupInvoice", () => callRest(lab, `/v1/invoice/${hash}`)],
    ["lost:SendPaymentV2", () => callRest(lab, "/v2/router/send", sendRequest(invoice))],
  ] as const) {
    await lab.failAt(point);
    await assert.rejects(call());
    assert.equal(lab.points().failedAt, point);
    await lab.waitForLeader();
  }
});
