import assert from "node:assert/strict";
import { test } from "node:test";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { bytes, createChainLab, invoices, ln, router, send } from "../testing/memory-lab.ts";

const preimage = bytes(32);
const hash = sha256(preimage);

async function startHeldPayment(request: object) {
  const lab = await createChainLab();
  const [payer, payee] = [await lab.start(), await lab.start()];
  await lab.open(payer, payee);
  const events = payer.stream(router.TrackPayments, { no_inflight_updates: true });
  const terms = { hash, value: 1000, cltv_expiry: 30 };
  const { payment_request } = await payee.call(invoices.AddHoldInvoice, terms);
  const payment = send(payer, { payment_request, no_inflight_updates: true, ...request });
  await payment.take();
  return { ...lab, payer, payee, events, payment };
}

const summarize = ({ status = "", failure_reason = "" }: Record<string, unknown>) =>
  `${status} ${String(failure_reason).replace("FAILURE_REASON_", "")}`;

const rejected = "FAILED INCORRECT_PAYMENT_DETAILS";
const cases = [
  { outcome: "settle", leavesMs: undefined, endsMs: 900, expected: ["SUCCEEDED NONE"] },
  {
    outcome: "settle",
    leavesMs: undefined,
    endsMs: 2000,
    expected: ["SUCCEEDED NONE", "SUCCEEDED TIMEOUT"],
  },
  { outcome: "cancel", leavesMs: undefined, endsMs: 2000, expected: [rejected, "FAILED TIMEOUT"] },
  {
    outcome: "settle",
    leavesMs: 500,
    endsMs: 2000,
    expected: ["SUCCEEDED NONE", "SUCCEEDED CANCELED"],
  },
  { outcome: "cancel", leavesMs: 1500, endsMs: 2000, expected: [rejected, "FAILED TIMEOUT"] },
];

for (const { outcome, leavesMs, endsMs, expected } of cases) {
  const client = leavesMs === undefined ? "" : `, whose client leaves at ${leavesMs} ms,`;
  test(`a payment with a timeout of 1 s${client} that ends at ${endsMs} ms is ${expected.join(", then ")}`, async () => {
    const { clock, payer, payee, events, payment } = await startHeldPayment({
      timeout_seconds: 1,
      cancelable: leavesMs !== undefined,
    });
    await clock.advance(leavesMs ?? 0);
    if (leavesMs !== undefined) payment.cancel();
    await clock.advance(endsMs - (leavesMs ?? 0));
    if (outcome === "settle") await payee.call(invoices.SettleInvoice, { preimage });
    else await payee.call(invoices.CancelInvoice, { payment_hash: hash });
    assert.deepEqual(
      (await events.take()).map((each) => summarize({ ...each })),
      expected,
    );
    const { payments } = await payer.call(ln.ListPayments, { include_incomplete: true });
    assert.deepEqual(
      payments.map((each) => summarize({ ...each })),
      expected.slice(-1),
    );
    if (leavesMs === undefined) assert.equal(summarize({ ...(await payment.next()) }), expected[0]);
  });
}

test("a payee that starts close to a held HTLC's expiry fails the payment without another block", async () => {
  const { clock, payee, payment, mine, serve } = await startHeldPayment({});
  await payee.process.kill();
  await mine(20);
  await serve(payee, []);
  await clock.advance(2000);
  assert.deepEqual(
    (await payment.take()).map((each) => summarize({ ...each })),
    [rejected],
  );
});
