import assert from "node:assert/strict";
import { test } from "node:test";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { assertHas } from "@leaderlab/lnd-node/testing";
import type * as lnd from "@leaderlab/proto/lnd";
import {
  bytes,
  createInvoice,
  createMemoryLab,
  foreignAddress,
  foreignKey,
  invoices,
  ln,
  pay,
  router,
  send,
} from "../testing/memory-lab.ts";

const lab = createMemoryLab();
const [payer, payee] = [await lab.start(), await lab.start()];
const largestIndex = "18446744073709551615";

async function hold(value: number, more: lnd.invoicesrpc.AddHoldInvoiceRequestInput = {}) {
  const preimage = bytes(32, value);
  const hash = sha256(preimage);
  const added = await payee.call(invoices.AddHoldInvoice, { hash, value, ...more });
  return { hash, preimage, request: { payment_request: added.payment_request } };
}

test("invoices and payments are listed by index, time and state, from either end", async () => {
  await payee.assertRejects(ln.LookupInvoice, {}, [[{}, "there are no existing invoices"]]);
  const start = lab.nowUnix();
  await pay(payer, await createInvoice(payee, { value: 1 }));
  await lab.clock.advance(1000);
  const [canceled, held] = [await hold(2), await hold(3)];
  await payee.call(invoices.CancelInvoice, { payment_hash: canceled.hash });
  await pay(payer, canceled.request);
  await lab.clock.advance(1000);
  await pay(payer, held.request);
  await createInvoice(payee, { value: 4 });
  for (const [request, added, paid] of [
    [{}, [1, 2, 3, 4], [1, 2, 3]],
    [{ index_offset: 1, max: 1 }, [2], [2]],
    [{ reversed: true, max: 2 }, [3, 4], [2, 3]],
    [{ reversed: true, index_offset: 3 }, [1, 2], [1, 2]],
    [{ reversed: true, index_offset: 1 }, [], []],
    [{ creation_date_start: start + 2 }, [4], [3]],
    [{ creation_date_start: start, creation_date_end: start + 1 }, [1, 2, 3], [1, 2]],
    [{ pending_only: true, include_incomplete: false }, [3, 4], [1]],
    [{ index_offset: largestIndex }, [], []],
    [{ index_offset: largestIndex, reversed: true }, [1, 2, 3, 4], [1, 2, 3]],
  ] as const) {
    const max = "max" in request ? request.max : 0;
    const complete = {
      include_incomplete: true,
      num_max_invoices: max,
      max_payments: max,
      ...request,
    };
    const offsets = (list: readonly number[]) => ({
      first_index_offset: String(list[0] ?? 0),
      last_index_offset: String(list.at(-1) ?? 0),
    });
    assertHas(await payee.call(ln.ListInvoices, complete), {
      ...offsets(added),
      invoices: added.map((index) => ({ value: String(index) })),
    });
    assertHas(await payer.call(ln.ListPayments, complete), {
      ...offsets(paid),
      payments: paid.map((index) => ({ value_sat: String(index) })),
      total_num_payments: "0",
    });
  }
  const noTime = { creation_date_start: 5, creation_date_end: 5 };
  await payee.assertRejects(ln.ListInvoices, {}, [[noTime, "must be before end date"]]);
  await payer.assertRejects(ln.ListPayments, {}, [[noTime, "must be before end date"]]);
  assertHas(await payer.call(ln.ListPayments, { count_total_payments: true, omit_hops: true }), {
    total_num_payments: "3",
    payments: [
      {
        creation_date: String(start),
        creation_time_ns: `${start}000000000`,
        htlcs: [{ route: { hops: [{}], total_amt: "1" } }],
      },
    ],
  });

  const deleted = async (request: lnd.DeleteAllPaymentsRequestInput) =>
    Number.parseInt((await payer.call(ln.DeleteAllPayments, request)).status, 10);
  const left = async () =>
    (await payer.call(ln.ListPayments, { include_incomplete: true })).payments;
  await payer.assertRejects(ln.DeleteAllPayments, {}, [
    [{}, "at least one of the options"],
    [{ all_payments: true, failed_htlcs_only: true }, "cannot be set to true while"],
  ]);
  await payer.assertRejects(ln.DeletePayment, {}, [
    [{}, "invalid hash length of 0"],
    [{ payment_hash: bytes(32) }, "non bucket element"],
    [{ payment_hash: held.hash }, "has inflight HTLCs"],
  ]);
  assert.equal(await deleted({ failed_htlcs_only: true }), 0);
  assertHas(await left(), [
    { htlcs: [{}] },
    { htlcs: [], payment_preimage: "0".repeat(64) },
    { htlcs: [{}] },
  ]);
  assert.deepEqual(
    [await deleted({ failed_payments_only: true }), await deleted({ all_payments: true })],
    [1, 1],
  );
  await payee.call(invoices.SettleInvoice, held);
  await payer.stream(router.TrackPaymentV2, { payment_hash: held.hash }).take();
  await payer.call(ln.DeletePayment, { payment_hash: held.hash });
  assert.deepEqual(await left(), []);
});

test("an invoice subscription first repeats what came after its indexes", async () => {
  const subscribe = (request: lnd.InvoiceSubscriptionInput) =>
    payee.stream(ln.SubscribeInvoices, request);
  const [fresh, beyond] = [
    subscribe({}),
    subscribe({ add_index: largestIndex, settle_index: largestIndex }),
  ];
  assertHas(await subscribe({ add_index: 1, settle_index: 1 }).take(), [
    // Invoice 2 is canceled.
    ...["3", "4"].map((add_index) => ({ add_index })),
    { add_index: "3", settle_index: "2" },
  ]);
  assert.deepEqual([await fresh.take(), await beyond.take(), beyond.end], [[], [], undefined]);
  const { hash, preimage, request } = await hold(5);
  const single = payee.stream(invoices.SubscribeSingleInvoice, { r_hash: hash });
  await pay(payer, request);
  assert.deepEqual(await subscribe({ add_index: 4 }).take(), [], "a held invoice is left out");
  await payee.call(invoices.SettleInvoice, { preimage });
  assertHas(await fresh.take(), [
    { state: "OPEN", settle_index: "0" },
    { settled: true, settle_index: "3" },
  ]);
  assertHas(await single.take(), [{ state: "OPEN" }, { state: "ACCEPTED" }, { state: "SETTLED" }]);
  assert.equal(single.end, "OK");
});

test("an invoice is checked in lnd's order, and shows the terms that it was given", async () => {
  const hint = {
    hop_hints: [{ node_id: foreignKey, chan_id: "7", fee_base_msat: 1, cltv_expiry_delta: 65_535 }],
  };
  await payee.assertRejects(ln.AddInvoice, {}, [
    [{ value: 1, value_msat: 1 }, "mutually exclusive"],
    [{ value: -1 }, "cannot be negative"],
    [{ value_msat: -1 }, "cannot be negative"],
    [{ value: "9223372036854776" }, "negative value are not allowed"],
    [{ value: "10000000000010" }, "100000.0000001 BTC is too large, max is 100000 BTC"],
    [{ value_msat: "10000000000001000" }, "100000.00000001 BTC is too large"],
    [{ r_preimage: bytes(31) }, "invalid preimage length of 31"],
    [{ r_preimage: bytes(32), is_amp: true }, "preimage set on AMP invoice"],
    [{ r_preimage: bytes(32, 5) }, "payment hash already exists"],
    [{ is_amp: true, is_blinded: true }, "not yet supported"],
    [{ blinded_path_config: {} }, "IsBlinded not set"],
    [{ is_blinded: true, private: true }, "both hop hints and add blinded"],
    [{ is_blinded: true, route_hints: [hint] }, "both hop hints and add blinded"],
    [{ memo: "x".repeat(1025) }, "memo too large: 1025"],
    [{ memo: "x".repeat(640) }, "within 10 bits: 1024"],
    [{ description_hash: bytes(1) }, "description hash is 1 bytes"],
    [{ expiry: 31_536_001 }, "greater than max expiry"],
    [{ cltv_expiry: 65_536 }, "max accepted is: 65535"],
    [{ cltv_expiry: 23 }, "minimum of 24"],
    [{ route_hints: Array(21).fill(hint) }, "maximum of 20"],
    [{ route_hints: [{}] }, "must be positive"],
    [
      { route_hints: Array(8).fill({ hop_hints: Array(11).fill(hint.hop_hints[0]) }) },
      "invoice is too large",
    ],
    [{ fallback_addr: "x" }, "invalid fallback address"],
    [{ fallback_addr: foreignKey }, "unknown fallback address type"],
  ]);
  await assert.rejects(
    payee.call(ln.AddInvoice, { fallback_addr: "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4" }),
    {
      message: "fallback address is not for regtest",
    },
  );
  const terms = { expiry: "31536000", cltv_expiry: "65535", fallback_addr: foreignAddress };
  const route_hints = Array(20).fill(hint);
  const largest = { ...terms, route_hints, memo: "x".repeat(1024), description_hash: bytes(32) };
  const added = await payee.call(ln.AddInvoice, { ...largest, value_msat: "10000000000000999" });
  assertHas(await payee.call(ln.LookupInvoice, { r_hash_str: added.r_hash.toString("hex") }), {
    ...largest,
    value: "10000000000000",
    private: true,
    is_amp: false,
    is_blinded: false,
    settled: false,
    settle_date: "0",
    is_keysend: false,
    creation_date: String(lab.nowUnix()),
  });
  assertHas(await payer.call(ln.DecodePayReq, { pay_req: added.payment_request }), {
    ...terms,
    route_hints,
    num_satoshis: "10000000000000",
    description: "",
  });
  for (const [request, shown] of [
    [
      { cltv_expiry: 24, expiry: -1 },
      { cltv_expiry: "24", expiry: "86400", private: false },
    ],
    [
      { is_amp: true },
      { cltv_expiry: "80", expiry: "2592000", is_amp: true, r_preimage: bytes(0) },
    ],
    [{ expiry: 1 }, { expiry: "1", description_hash: bytes(0) }],
  ] as const) {
    const { payment_addr, payment_request } = await payee.call(ln.AddInvoice, request);
    assertHas(await payee.call(invoices.LookupInvoiceV2, { payment_addr }), shown);
    assertHas(await payer.call(ln.DecodePayReq, { pay_req: payment_request }), { num_msat: "0" });
  }
  await payee.assertRejects(invoices.LookupInvoiceV2, {}, [
    [{}, "invoice ref must be set"],
    [{ payment_hash: bytes(1) }, "unable to parse pay hash"],
    [{ payment_hash: bytes(32) }, "unable to locate invoice"],
    [{ set_id: bytes(32) }, "unable to locate invoice"],
  ]);
  await payee.assertRejects(ln.LookupInvoice, {}, [
    [{ r_hash: bytes(1) }, "exactly 32 bytes, is instead 1"],
  ]);
  await payee.assertRejects(invoices.CancelInvoice, {}, [
    [{}, "invalid hash length of 0"],
    [{ payment_hash: bytes(32) }, "unable to locate invoice"],
  ]);
});

test("an invoice can be paid until the second that it expires; after that it counts as canceled", async () => {
  const { preimage, request } = await hold(6, { expiry: 1 });
  const until = new Date((lab.nowUnix() + 1) * 1000).toISOString().slice(0, 19).replace("T", " ");
  await payee.assertRejects(invoices.SettleInvoice, {}, [
    [{ preimage }, "invoice still open"],
    [{ preimage: bytes(32, 99) }, "unable to locate invoice"],
  ]);
  await lab.clock.advance(1000);
  assertHas(await pay(payer, request), {
    failure_reason: "FAILURE_REASON_INCORRECT_PAYMENT_DETAILS",
  });
  await payee.assertRejects(invoices.SettleInvoice, {}, [
    [{ preimage }, "invoice already canceled"],
  ]);
  await lab.clock.advance(1000);
  assert.equal(
    await send(payer, request).finalStatus(),
    `invoice expired. Valid until ${until} +0000 UTC`,
  );
});
