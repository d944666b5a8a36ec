import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { latestRelease } from "@leaderlab/lnd-node";
import type { routerrpc } from "@leaderlab/proto/lnd";
import { networkParams } from "../chain/network-params.ts";
import { decodePaymentRequest } from "../payment-request/decode-payment-request.ts";
import { encodePaymentRequest } from "../payment-request/encode-payment-request.ts";
import { draftTestInvoice, payeeKeys } from "../testing/draft-test-invoice.ts";
import { readIntent } from "./payment-intent.ts";

const clock = createVirtualClock();
const payer = {
  identity: "payer",
  network: networkParams("regtest"),
  clock,
  release: latestRelease,
};
const none = Buffer.alloc(0);

/** A payment of one satoshi to a node whose key is known. */
const direct: routerrpc.SendPaymentRequest = {
  dest: payeeKeys.identity,
  amt: "1",
  payment_hash: Buffer.alloc(32, 1),
  final_cltv_delta: 0,
  payment_request: "",
  timeout_seconds: 0,
  fee_limit_sat: "0",
  cltv_limit: 0,
  route_hints: [],
  dest_custom_records: {},
  amt_msat: "0",
  fee_limit_msat: "0",
  last_hop_pubkey: none,
  allow_self_payment: false,
  dest_features: [],
  max_parts: 0,
  no_inflight_updates: false,
  outgoing_chan_id: "0",
  outgoing_chan_ids: [],
  payment_addr: Buffer.alloc(32, 2),
  max_shard_size_msat: "0",
  amp: false,
  time_pref: 0,
  cancelable: false,
  first_hop_custom_records: {},
};

const keysend = { "5482373484": Buffer.alloc(32) };
/** Requests that lnd rejects, with its messages. */
const refusals: readonly (readonly [Partial<routerrpc.SendPaymentRequest>, string])[] = [
  [{ time_pref: 1.5 }, "time preference out of range"],
  [{ time_pref: -1.1 }, "time preference out of range"],
  [{ last_hop_pubkey: Buffer.alloc(32) }, "invalid vertex length of 32, want 33"],
  [{ cltv_limit: 2017 }, "total time lock of 2017 exceeds max allowed 2016"],
  [{ cltv_limit: -1 }, "total time lock of 4294967295 exceeds max allowed 2016"],
  [{ cltv_limit: 83 }, "cltv limit 83 should be greater than 83"],
  [{ final_cltv_delta: 2013 }, "cltv limit 2016 should be greater than 2016"],
  [
    { max_shard_size_msat: "5", max_parts: 1001 },
    "requested max_parts (1001) exceeds the allowed upper limit of 1000; cannot send payment amount " +
      "with max_shard_size_msat=5 mSAT",
  ],
  [
    { max_shard_size_msat: "10" },
    "payment amount 1000 mSAT exceeds maximum possible amount 160 mSAT with max_parts=16 and " +
      "max_shard_size_msat=10 mSAT",
  ],
  [{ dest_custom_records: { "65535": none } }, "no custom records with types below 65536 allowed"],
  [
    { first_hop_custom_records: { "1": none } },
    "custom records entry with TLV type below min: 65536",
  ],
  [
    { dest_custom_records: keysend, max_shard_size_msat: "1000" },
    "keysend payments cannot specify a max shard amount - MPP not supported with keysend payments",
  ],
  [{ dest: Buffer.alloc(32) }, "invalid vertex length of 32, want 33"],
];

test("a payment with invalid limits or records is refused in lnd's words", () => {
  for (const [change, message] of refusals) {
    assert.throws(() => readIntent({ ...direct, ...change }, payer), { message, code: "UNKNOWN" });
  }
});

test("of several errors, the one that lnd checks first is reported", () => {
  const faults = { time_pref: 2, cltv_limit: 5000, fee_limit_sat: "1", fee_limit_msat: "1" };
  const getError = (request: Partial<routerrpc.SendPaymentRequest>) => {
    try {
      return readIntent({ ...direct, ...request }, payer).hash;
    } catch (error) {
      return (error as Error).message;
    }
  };
  assert.match(getError(faults), /time preference/);
  assert.match(getError({ ...faults, time_pref: 0 }), /total time lock/);
  assert.match(getError({ ...faults, time_pref: 0, cltv_limit: 0 }), /mutually exclusive/);
});

test("sufficient limits are accepted, also for a payment request", () => {
  const { paymentRequest, hash } = draftTestInvoice(clock);
  const byRequest = { ...direct, dest: none, amt: "0", payment_hash: none };
  const limits = { cltv_limit: 84, time_pref: 1, last_hop_pubkey: payeeKeys.identity };
  const request = { ...byRequest, payment_addr: none, payment_request: paymentRequest, ...limits };
  assert.equal(readIntent(request, payer).hash, hash);
  assert.throws(() => readIntent({ ...request, cltv_limit: 83 }, payer), /should be greater/);
  assert.equal(readIntent({ ...direct, ...limits }, payer).finalCltvDelta, 80);
});

test("a payment is split only if its payee supports MPP", () => {
  const getParts = (changes: Partial<routerrpc.SendPaymentRequest>) =>
    readIntent({ ...direct, ...changes }, payer).limits?.maxParts;
  const withAddress = ["TLV_ONION_OPT", "PAYMENT_ADDR_OPT"] as const;
  assert.deepEqual(
    [
      getParts({}),
      getParts({ dest_features: [...withAddress, "MPP_OPT"], payment_addr: none }),
      getParts({ dest_features: [...withAddress, "MPP_OPT"] }),
      getParts({ dest_features: [...withAddress, "AMP_REQ"], max_parts: 3 }),
      getParts({ amp: true }),
    ],
    [1, 1, 16, 3, 16],
  );
  const regtest = { name: "regtest", prefix: "bcrt" };
  const invoice = decodePaymentRequest(
    draftTestInvoice(clock).paymentRequest,
    regtest,
    latestRelease,
  );
  const paying = (features: readonly number[]) => ({
    dest: none,
    payment_hash: none,
    amt: "0",
    amp: true,
    payment_request: encodePaymentRequest({ ...invoice, features }, payeeKeys.sign),
  });
  const bits = [14, 16, 17, 30, 31];
  assert.deepEqual(
    bits.map((bit) => getParts(paying([bit]))),
    [1, 16, 16, 16, 16],
  );
});

test("by default a payment tries for a minute and gives its payee 80 blocks", () => {
  const largest = { cltv_limit: 2016, max_parts: 1000, max_shard_size_msat: "1", time_pref: 1 };
  const { limits, finalCltvDelta } = readIntent({ ...direct, ...largest }, payer);
  assert.deepEqual([limits?.timeoutMs, finalCltvDelta], [60_000, 80]);
});
