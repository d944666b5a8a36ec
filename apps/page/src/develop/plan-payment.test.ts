import assert from "node:assert/strict";
import { test } from "node:test";
import type { NetworkChannel, NetworkInvoice, NetworkNode } from "@leaderlab/lnd-sim";
import type { NodeConnection } from "./connection.ts";
import { viewNetwork } from "./network-view.ts";
import { type PaymentContext, planIncomingPayment, planOutgoingPayment } from "./plan-payment.ts";

const active = "SERVER_ACTIVE";

/** Describes a lab by the state of each node, starting with the app's. */
function createLab(
  states: Readonly<Record<string, string | null>>,
  { channels = [] as readonly NetworkChannel[], invoices = [] as readonly NetworkInvoice[] } = {},
): PaymentContext {
  const entries = Object.entries(states);
  const connections = entries.map(
    ([name, state]) => ({ name, state, kind: name === "lnd" ? "node" : "peer" }) as NodeConnection,
  );
  const nodes = entries.map(
    ([name, state]): NetworkNode => ({
      name,
      pubkey: name,
      isPeer: name !== "lnd",
      isOnline: state === active,
      onChain: { confirmed: 0, unconfirmed: 0 },
      canSend: 90_000,
      canReceive: 90_000,
      peers: [],
    }),
  );
  const network = { nodes, channels, invoices, allowsDirectPayments: false };
  const view = viewNetwork(network, {
    connections,
    appConnection: connections[0],
    isOffline: false,
  });
  return { network, view, appNode: "lnd" };
}

const channel = (to: string, fromBalance: number) =>
  ({
    from: "lnd",
    to,
    fromBalance,
    status: "open",
    isActive: true,
    inFlight: 0,
    htlcs: [],
  }) as unknown as NetworkChannel;
const invoice = (text: string, changes: Partial<NetworkInvoice>) =>
  ({
    invoice: text,
    payee: "lnd",
    state: "open",
    satoshis: 10_000,
    memo: "",
    unixMs: 0,
    ...changes,
  }) as NetworkInvoice;

test("a peer pays the newest open invoice of the app's node, even one without an amount", () => {
  const invoices = [
    invoice("old", {}),
    invoice("newest", { unixMs: 1, satoshis: null }),
    invoice("paid", { unixMs: 2, state: "settled" }),
    invoice("bob's", { unixMs: 3, payee: "bob" }),
  ];
  const plan = planIncomingPayment(createLab({ lnd: active, bob: active }, { invoices }));
  assert.deepEqual([plan.invoice, plan.satoshis, plan.needsAmount], ["newest", 10_000, true]);
});

test("a test payment goes to a running peer that it can reach", () => {
  const states = { lnd: active, alice: null, bob: active, carol: active, dave: active };
  const channels = [channel("alice", 50_000), channel("carol", 500), channel("dave", 50_000)];
  assert.equal(planOutgoingPayment(createLab(states, { channels })).to, "dave");
});

test("a test payment reuses its own unpaid invoice, but not one for the app to pay", () => {
  const plan = (memo: string) =>
    planOutgoingPayment(
      createLab(
        { lnd: active, bob: active },
        { invoices: [invoice("open", { payee: "bob", memo })] },
      ),
    );
  assert.deepEqual([plan("Test payment").invoice, plan("Order 1").invoice], ["open", undefined]);
});

test("a lab that needs channels and has no peer says how to add one", () => {
  assert.match(planIncomingPayment(createLab({ lnd: active })).problem ?? "", /Add a node/);
});

test("a node that does not serve is named, with what to do about it", () => {
  for (const [state, expected] of [
    [null, /^lnd is stopped\. .*Start/],
    ["LOCKED", /^lnd is locked\. .*lncli --node lnd unlock/],
    ["NON_EXISTING", /^lnd has no wallet\. /],
    ["WAITING_TO_START", /^lnd is not serving\. /],
  ] as const) {
    for (const plan of [planIncomingPayment, planOutgoingPayment])
      assert.match(plan(createLab({ lnd: state, bob: active })).problem ?? "", expected);
  }
  const { problem = "" } = planOutgoingPayment(createLab({ lnd: active, bob: null }));
  assert.match(problem, /^bob is stopped/);
});

test("the command that unfreezes a node names it", () => {
  const lab = createLab({ lnd: active, bob: active });
  const [own = assert.fail()] = lab.view.nodes;
  const instances = own.instances.map((each) => ({ ...each, name: "lnd-2", isPaused: true }));
  const view = { ...lab.view, nodes: [{ ...own, instances, status: "frozen" as const }] };
  assert.match(planIncomingPayment({ ...lab, view }).problem ?? "", / resume lnd-2”\.$/);
});

test("an invoice whose payment has failed gives way to the next, except a test invoice", () => {
  const invoices = [
    invoice("test", { memo: "Test invoice" }),
    invoice("order", { unixMs: 1 }),
    invoice("too large", { unixMs: 2, satoshis: 1e9 }),
  ];
  const lab = createLab({ lnd: active, bob: active }, { invoices });
  assert.equal(planIncomingPayment(lab, ["too large"]).invoice, "order");
  assert.equal(planIncomingPayment(lab, ["too large", "order", "test"]).invoice, "test");
});
