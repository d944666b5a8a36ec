// Each test holds for simulated nodes and, with LEADERLAB_TEST_REAL set to a folder, for real ones.
import assert from "node:assert/strict";
import { after, afterEach, describe, test } from "node:test";
import { poll } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { startLab } from "@leaderlab/lab-core";
import * as lnd from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";
import { callRest, callWebSocket, type Server, transports } from "./relay-clients.ts";

const { AddInvoice, SubscribeInvoices } = lnd.lightning.methods;
const { HtlcInterceptor, SendPaymentV2 } = lnd.router.methods;

const lab = await startLab({ real: process.env["LEADERLAB_TEST_REAL"] ?? false, web: false });
after(() => lab.stop());
afterEach(() => lab.heal());
const { counterparty } = lab;
const server: Server = {
  rpcAddress: lab.grpcHost.replace("localhost", "127.0.0.1"),
  restAddress: new URL(lab.restUrl).host,
  cert: Buffer.from(lab.cert),
  macaroon: lab.macaroon,
};
const error = { kind: "lndError", code: "UNAVAILABLE", message: "out of order" } as const;

async function until(isDone: () => Promise<boolean> | boolean): Promise<void> {
  const options = { timeoutMs: 60_000, intervalMs: 10 };
  assert.ok(await poll(createRealClock(), isDone, options), `${isDone}`);
}

async function countInvoices(memo: string): Promise<number> {
  const { text } = await callRest(server, "GET /v1/invoices?num_max_invoices=1000");
  return text.split(`"${memo}"`).length - 1;
}

const isOpen = async (method: string) =>
  (await counterparty.calls({ method })).some(({ status }) => status === "OPEN");

for (const [name, send] of Object.entries(transports)) {
  describe(`over ${name}`, () => {
    test("a call fails before it takes effect, as often as asked", async () => {
      const memo = `before ${name}`;
      const fault = await lab.fault({ ...error, method: "AddInvoice", count: 2 });
      assert.match(await send(server, AddInvoice, { memo }), /\b14\b.*out of order/);
      assert.deepEqual([lab.faults.map(({ id }) => id), fault.hits], [[fault.id], 1]);
      assert.match(await send(server, AddInvoice, { memo }), /out of order/);
      assert.deepEqual([await countInvoices(memo), lab.faults], [0, []]);
      assert.match(await send(server, AddInvoice, { memo }), /lnbcrt/);
      const calls = await counterparty.calls({ method: "AddInvoice", limit: 3 });
      assert.deepEqual(
        calls.map(({ status, request }) => [status, request]),
        ["UNAVAILABLE", "UNAVAILABLE", "OK"].map((status) => [status, { memo }]),
      );
    });

    test("a call fails after it has taken effect, until the fault is healed", async () => {
      const memo = `after ${name}`;
      await lab.fault({ ...error, method: "Lightning.AddInvoice", when: "after" });
      const replies = [
        await send(server, AddInvoice, { memo }),
        await send(server, AddInvoice, { memo }),
      ];
      for (const reply of replies) assert.match(reply, /^(?!.*lnbcrt).*out of order/s);
      assert.equal(await countInvoices(memo), 2);
      await lab.heal();
      assert.match(await send(server, AddInvoice, { memo }), /lnbcrt/);
    });

    test("a payment goes on after its stream has failed", async () => {
      const { invoice, paymentHash } = await counterparty.createInvoice({ satoshis: 100 });
      await lab.fault({ ...error, method: "SendPaymentV2", afterResponses: 1, count: 1 });
      const request = { payment_request: invoice, timeout_seconds: 60 };
      const reply = await send(server, SendPaymentV2, request);
      assert.match(reply, /out of order/);
      assert.ok(reply.includes(paymentHash), reply);
      const [call] = await counterparty.calls({ method: "SendPaymentV2", limit: 1 });
      assert.deepEqual([call?.responses, call?.status], [1, "UNAVAILABLE"]);
      await until(async () => (await counterparty.lookupInvoice(invoice)).state === "settled");
    });

    test("a subscription fails at once, whether it is open or new", async () => {
      const path = "/v1/invoices/subscribe";
      const subscribe = () =>
        name === "gRPC" ? send(server, SubscribeInvoices, {}) : get(name, path);
      const open = subscribe();
      await until(() => isOpen("SubscribeInvoices"));
      await lab.fault({ ...error, method: "SubscribeInvoices" });
      assert.match(await open, /out of order/);
      assert.match(await subscribe(), /out of order/);
    });
  });
}

/** Calls a route that has no body. */
async function get(transport: string, path: string): Promise<string> {
  if (transport === "REST") return (await callRest(server, `GET ${path}`)).text;
  return (await callWebSocket(server, `GET ${path}`)).join("\n");
}

test("an event that an error has replaced counts as missed", async (t) => {
  const client = createRpcClient(lab.grpcHost, { ca: server.cert });
  t.after(() => client.close());
  const settings = { metadata: { macaroon: lab.macaroon } };
  const { payment_request, r_hash } = await client.unary(AddInvoice, { value: 70 }, settings);
  const events = Array.fromAsync(client.serverStream(SubscribeInvoices, {}, settings));
  await until(() => isOpen("SubscribeInvoices"));
  await lab.fault({ ...error, method: "SubscribeInvoices", when: "after" });
  await Promise.all([
    assert.rejects(events, { code: "UNAVAILABLE" }),
    counterparty.pay(payment_request),
  ]);
  const hash = Buffer.from(r_hash).toString("hex");
  await until(() => lab.status().missedEvents.some(({ paymentHash }) => paymentHash === hash));
});

test("a two-way stream fails without a request", async (t) => {
  const client = createRpcClient(lab.grpcHost, { ca: server.cert });
  t.after(() => client.close());
  await lab.fault({ kind: "lndError", method: "HtlcInterceptor" });
  const stream = client.bidi(HtlcInterceptor, { metadata: { macaroon: lab.macaroon } });
  await assert.rejects(Array.fromAsync(stream), {
    code: "UNKNOWN",
    message: "injected by leaderlab",
  });
});

test("the lab's own calls and a peer's are not affected", async () => {
  const fault = await lab.fault({ ...error, method: "AddInvoice" });
  await counterparty.createInvoice({ satoshis: 1, payee: "lnd" });
  await counterparty.createInvoice({ satoshis: 1 });
  assert.equal(fault.hits, 0);
});

test("a fault that could have no effect is refused", async () => {
  const refuses = (fields: object, message: RegExp) =>
    assert.rejects(lab.fault({ ...error, method: "AddInvoice", ...fields }), { message });
  await refuses({ method: "AddInvoce" }, /no method "AddInvoce"\. Use .* such as AddInvoice/);
  await refuses({ afterResponses: 1 }, /AddInvoice has only one response/);
  await refuses({ afterResponses: 0, when: "before" }, /Leave out `when` or `afterResponses`/);
  await refuses({ node: "carol" }, /carol/);
  assert.deepEqual(lab.faults, []);
});

test("the fault outlasts a restart", async () => {
  await lab.fault({ ...error, method: "AddInvoice", count: 1 });
  await lab.node("lnd").restart();
  await lab.waitForLeader();
  assert.equal((await callRest(server, "POST /v1/invoices", "{}")).status, 503);
  assert.equal((await callRest(server, "POST /v1/invoices", "{}")).status, 200);
});
