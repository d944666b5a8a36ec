// The failover guide's steps and the sample wallet, on a node with a history and common settings.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startLab } from "@leaderlab/lab-core";
import { addInvoice, callRest } from "../harness/lab-app.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { readRefundSteps } from "../harness/refund-steps.ts";
import { type Edit, runFlows, sweepWith } from "./copy-example.ts";

const impatient = sweepWith('patience: "4s", only: "kill"');

test("the guide's check of a withdrawal finds a payment that is older than a page", async () => {
  await using lab = await startLab({ lndVersion: "0.21" });
  const { counterparty } = lab;
  const withdraw = async () => {
    const { invoice } = await counterparty.createInvoice({ satoshis: 1, payee: "alice" });
    return (await counterparty.pay(invoice, { from: "lnd" })).paymentHash;
  };
  const paid = await withdraw();
  for (let index = 0; index < 100; index++) await withdraw();
  const steps = readRefundSteps();
  const decide = async (hash: string) => {
    const connection = [`--rpcserver=${lab.grpcHost}`, `--tlscertpath=${lab.certPath}`];
    connection.push(`--macaroonpath=${lab.macaroonPath}`);
    await using lncli = leaderlab(["lncli", ...connection, ...steps.listArguments(hash)]);
    await lncli.ended;
    return steps.decide(lncli.output);
  };
  assert.deepEqual([await decide(paid), await decide("00".repeat(32))], ["Book", "Refund"]);
});

test("the standard flows catch a wallet that reserves a negative amount", async () => {
  const { code, output } = await runFlows("withdrawal of an amount out of range", {
    wallet: [[/if \(msat < 0\).*/, ""]],
    adapter: [impatient],
  });
  assert.match(output, /a user is overdrawn: the first user has -3005.5 sat, expected 0 or more/);
  assert.equal(code, 1);
});

test("the standard flows catch a wallet that waits for a deleted invoice to be canceled", async () => {
  const { code, output } = await runFlows("own invoice twice", {
    wallet: [['return { state: "CANCELED", htlcs: [] };', "throw error;"]],
    adapter: [impatient, ["30_000", "2000"]],
  });
  assert.match(output, /the users lose 3050 sat/);
  assert.equal(code, 1);
});

test("the sample wallet finishes a payment between its users after lnd has deleted the invoice", async () => {
  const { code, output } = await runFlows("own invoice, then paid from outside", {
    adapter: [sweepWith('patience: "1m", only: "crash lost:CancelInvoice"')],
    env: { SWEEP: "all" },
  });
  assert.match(output, /Your app survived/);
  assert.equal(code, 0, output);
});

const firstPageBugs: readonly [list: string, flow: string, Edit, RegExp][] = [
  [
    "invoices",
    "deposit",
    [
      "const invoice = await readInvoice(hash);",
      `const invoice = (await lnd("/v1/invoices")).invoices.find(
        ({ r_hash }) => Buffer.from(r_hash, "base64").toString("hex") === hash);`,
    ],
    /no deposit was credited: the first user has 0 sat, expected 10000/,
  ],
  [
    "payments",
    "withdrawal",
    [
      'if (payment.status === "SUCCEEDED") return payment;',
      `const { payments } = await lnd("/v1/payments?include_incomplete=true");
      if (payments.some((one) => one.payment_hash === hash && one.status === "SUCCEEDED")) return payment;`,
    ],
    /The payment failed, and was refunded/,
  ],
];
for (const [list, flow, bug, verdict] of firstPageBugs) {
  test(`the standard flows catch a wallet that reads only the first page of ${list}`, async () => {
    const { code, output } = await runFlows(flow, { wallet: [bug], adapter: [impatient] });
    assert.match(output, verdict);
    assert.equal(code, 1);
  });
}

test("a hold invoice gets a new hash after its predecessor has been deleted, and can be settled", async (t) => {
  const lab = await startLab({ lndFlags: ["--gc-canceled-invoices-on-the-fly"] });
  t.after(() => lab.stop());
  const { counterparty } = lab;
  const create = () => counterparty.createInvoice({ satoshis: 1000, outcome: "hold" });
  const hashes = new Set<string>();
  for (let count = 0; count < 3; count++) {
    const { invoice, paymentHash } = await create();
    hashes.add(paymentHash);
    await counterparty.cancelInvoice(invoice);
  }
  assert.equal(hashes.size, 3);

  const { invoice } = await create();
  const payment = counterparty.pay(invoice, { from: "lnd" });
  await counterparty.settleInvoice(invoice);
  await payment;
  assert.equal((await counterparty.lookupInvoice(invoice)).state, "settled");
});

test("an invoice that is older than the latest 100 passes its point, and stays listed while held", async () => {
  await using lab = await startLab();
  const hash = Buffer.alloc(32, 1).toString("base64");
  const hold = await callRest(lab, "/v2/invoices/hodl", { value: 10, hash });
  for (let index = 0; index < 100; index++) await callRest(lab, "/v1/invoices", { value: 10 });
  await lab.counterparty.pay(hold.payment_request);
  const get = async (path: string) => (await fetch(`${lab.apiUrl}api/${path}`)).text();
  assert.match(await get("points"), /"unpaid"/);
  await lab.node("lnd").restart();
  // The list is reloaded in the background, which a later payment outlasts.
  await lab.counterparty.pay(await addInvoice(lab, 10), { wait: true });
  assert.match(await get("network"), /"state":"held"/);
});
