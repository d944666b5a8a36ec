import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import * as lnd from "@leaderlab/proto/lnd";
import { RpcError } from "@leaderlab/rpc/client";
import {
  assertRejected,
  assertSends,
  assertShowsHelp,
  call,
  reply,
  runScripted,
} from "../testing/scripted-node.ts";

const { methods } = lnd.lightning;
const { SendPaymentV2, TrackPaymentV2, BuildRoute, EstimateRouteFee } = lnd.router.methods;
const bytes = (hex: string) => Buffer.from(hex, "hex");
const [key, otherKey] = ["02".repeat(33), "03".repeat(33)];
const [hash, address] = ["aa".repeat(32), "bb".repeat(32)];
const usual = { timeout_seconds: 60, max_parts: 16 };
const payment = { ...usual, dest: bytes(key), amt: 5, fee_limit_sat: 5, payment_hash: bytes(hash) };
const send = `sendpayment ${key} 5 ${hash}`;

test("sendpayment takes each detail from its flag, or else from the next argument", async () => {
  const request = { ...payment, final_cltv_delta: 40, payment_addr: bytes(address) };
  for (const line of [
    `${send} 40 ${address}`,
    `sendpayment -d ${key} -a 5 -r ${hash} --final_cltv_delta 40 --pay_addr ${address}`,
    `sendpayment --amt 5 --final_cltv_delta 40 ${key} ${hash} ${address}`,
  ]) {
    await assertSends(line, SendPaymentV2, request);
  }
  await assertSends(`sendpayment ${key} --amp`, SendPaymentV2, {
    ...usual,
    dest: bytes(key),
    amp: true,
  });
  await assertShowsHelp("sendpayment");
});

test("a keysend payment carries the preimage of its hash in record 5482373484", async () => {
  const preimage = Buffer.from(createSeededRandom(1).nextBytes(32));
  await assertSends(`sendpayment ${key} 5 --keysend --data 65536=01,65537=`, SendPaymentV2, {
    ...payment,
    payment_hash: createHash("sha256").update(preimage).digest(),
    dest_custom_records: { 5482373484: preimage, 65536: bytes("01"), 65537: bytes("") },
  });
});

test("the flags of a payment reach its request, in lnd's units", async () => {
  const cases: Record<string, lnd.routerrpc.SendPaymentRequestInput> = {
    "--timeout 2999ms --cltv_limit 9 --max_parts 2": {
      timeout_seconds: 2,
      cltv_limit: 9,
      max_parts: 2,
    },
    [`--max_parts ${2 ** 32 + 1} --cltv_limit ${2 ** 32 + 2}`]: { max_parts: 1, cltv_limit: 2 },
    "--timeout 1ns": { timeout_seconds: 0 },
    "--max_shard_size_sat 1": { max_shard_size_msat: 1000 },
    "--max_shard_size_msat 1": { max_shard_size_msat: 1 },
    [`--outgoing_chan_id 7 --outgoing_chan_id 8 --last_hop ${otherKey}`]: {
      outgoing_chan_ids: [7, 8],
      last_hop_pubkey: bytes(otherKey),
    },
    "--json": { no_inflight_updates: true },
    "--json --inflight_updates": {},
    "--route_hints null": {},
    '--route_hints [{"hop_hints":[{"chan_id":7}]}]': {
      route_hints: [{ hop_hints: [{ chan_id: 7 }] }],
    },
  };
  for (const [flags, fields] of Object.entries(cases)) {
    await assertSends(`${send} ${flags}`, SendPaymentV2, { ...payment, ...fields });
  }
  const noHints = (kind: string) =>
    `error unmarshaling route_hints json: json: cannot unmarshal ${kind} into Go value of type []*lnrpc.RouteHint`;
  await assertRejected({
    "sendpayment --amt 5": "destination txid argument missing",
    [`${send} --timeout 0s`]: "payment timeout must be greater than zero",
    [`${send} --max_shard_size_sat 1 --max_shard_size_msat 1`]:
      "only --max_split_size_msat or --max_split_size_sat should be set, but not both",
    [`${send} --fee_limit 1 --fee_limit_percent 1`]:
      "either fee_limit or fee_limit_percent can be set, but not both",
    [`${send} --data 1`]: "invalid data format: multiple equal signs in record",
    [`${send} --data 1=01=02`]: "invalid data format: multiple equal signs in record",
    [`${send} --pay_addr 01`]: "payment addr must be exactly 32 bytes, is instead 1",
    [`${send} --route_hints true`]: noHints("bool"),
    [`${send} --route_hints 1`]: noHints("number"),
    [`${send} --route_hints [1]`]:
      "error unmarshaling route_hints json: .lnrpc.RouteHint: object expected",
  });
});

test("the fee limit is the amount up to 1000 satoshis and 5 percent above; a percentage is rounded up", async () => {
  for (const [amt, flags, fee_limit_sat] of [
    [1000, "", 1000],
    [1001, "", 50],
    [100_000, "", 5000],
    [100_000, " --fee_limit 7", 7],
    [100_000, " --fee_limit_percent 1", 1000],
    [100_001, " --fee_limit_percent 1", 1001],
  ] as const) {
    const request = { ...payment, amt, fee_limit_sat };
    await assertSends(`sendpayment ${key} ${amt} ${hash}${flags}`, SendPaymentV2, request);
  }
});

test("a payment request is paid after a yes; no and the end of the input refuse it", async () => {
  const decoded = { payment_hash: "aa", description: "tea", destination: "02" };
  const pay = (line: string, num_satoshis: number, ...typed: string[]) =>
    runScripted(line, {
      typed,
      replies: [
        reply(methods.DecodePayReq, { ...decoded, num_satoshis }),
        reply(SendPaymentV2, { status: "SUCCEEDED" }),
      ],
    });
  const decoding = call(methods.DecodePayReq, { pay_req: "lnbc" });
  const request = { ...usual, payment_request: "lnbc", fee_limit_sat: 100 };
  const paid = await pay("payinvoice lightning:lnbc", 2000, "y", " YES ");
  assert.deepEqual([paid.code, paid.calls], [0, [decoding, call(SendPaymentV2, request)]]);
  const summary =
    "Payment hash: aa\nDescription: tea\nAmount (in satoshis): 2000\nFee limit (in satoshis): 100\nDestination: 02\n";
  assert.ok(paid.stdout.startsWith(`${summary}${"Confirm payment (yes/no): ".repeat(2)}+-`));
  const forced = await pay("sendpayment --pay_req lnbc --amt 2000 -f", 0);
  assert.deepEqual(forced.calls[1], call(SendPaymentV2, { ...request, amt: 2000 }));
  for (const typed of [["no", "yes"], []]) {
    const { stderr, calls } = await pay("payinvoice --pay_req lnbc", 2000, ...typed);
    assert.deepEqual([stderr, calls], ["[lncli] payment not confirmed\n", [decoding]]);
  }
});

test("a tracked payment's table is redrawn in place, and each node's name is asked for once", async () => {
  const hops = [key, otherKey, "04".repeat(33)].map((pub_key) => ({ pub_key }));
  const htlcs = [{ route: { hops } }];
  const updates = (["INITIATED", "IN_FLIGHT", "FAILED", "SUCCEEDED"] as const).map((status) => ({
    status,
    htlcs,
  }));
  const replies = [
    reply(TrackPaymentV2, ...updates),
    reply(methods.GetNodeInfo, { node: { alias: "bob" } }),
    reply(methods.GetNodeInfo, new RpcError("NOT_FOUND", "unable to find node")),
  ];
  const { stdout, calls, code } = await runScripted("trackpayment aa", { replies });
  const tables = stdout.split("\u001b[1A\u001b[2K".repeat(8));
  assert.deepEqual(
    tables.map((table) => /^\+-.*\| bob->030303->040404 \|.*status: (\w+)/s.exec(table)?.[1]),
    ["INITIATED", "IN_FLIGHT", "FAILED"],
  );
  assert.deepEqual([code, calls.length], [0, 4]);
  const asJson = await runScripted("trackpayment aa --json", { replies });
  const statuses = asJson.stdout.split("\n\n").map((text) => JSON.parse(text).status);
  assert.deepEqual(statuses, ["INITIATED", "IN_FLIGHT", "FAILED"]);
  assert.ok(asJson.stdout.startsWith("{"));
  assert.equal((await runScripted("trackpayment aa")).stderr, "[lncli] EOF\n");
});

test("a payment's table shows millisatoshis as decimals, and zeros for an attempt without a route", async () => {
  const route = { total_fees_msat: 50, hops: [{ amt_to_forward_msat: 2001 }] };
  const htlcs = [
    { status: "SUCCEEDED", route, attempt_time_ns: 1_000_000_000_000 },
    { status: "SUCCEEDED" },
  ] as const;
  const replies = [reply(TrackPaymentV2, { status: "SUCCEEDED", htlcs })];
  const lines = (await runScripted("trackpayment aa", { replies })).stdout.split("\n");
  assert.match(lines[3] ?? "", /^\| SUCCEEDED +\| +1000\.000 \| +- \| 2\.001 +\| 0\.05 \|/);
  assert.match(lines[4] ?? "", /^\| SUCCEEDED +\| +- \| +- \| 0 +\| 0 +\| +0 \| +\| +\|$/);
  assert.equal(lines[6], "Amount + fee:   2.001 + 0.05 sat");
});

test("only sendpayment reports a locked wallet in lnd's words", async () => {
  const locked = new RpcError("UNKNOWN", "wallet locked, unlock it to enable full RPC access");
  const replies = [reply(SendPaymentV2, locked), reply(methods.DecodePayReq, locked)];
  assert.match((await runScripted(send, { replies })).stderr, /desc = wallet locked/);
  assert.match((await runScripted("payinvoice x", { replies })).stderr, /wallet is encrypted/);
});

test("deletepayments deletes one payment, the failed ones or all, and says which", async () => {
  const { DeletePayment, DeleteAllPayments } = methods;
  await assertSends("deletepayments --payment_hash aa", DeletePayment, {
    payment_hash: bytes("aa"),
  });
  await assertSends("deletepayments --all", DeleteAllPayments, { failed_payments_only: true });
  const all = "deletepayments --all --include_non_failed --failed_htlcs_only";
  await assertSends(all, DeleteAllPayments, { all_payments: true, failed_htlcs_only: true });
  assert.match((await runScripted(all)).stdout, /^Removing failed HTLCs from all payments, /);
  await assertShowsHelp("deletepayments", "deletepayments --all now");
});

test("invoices take their amount, preimage and hash as flags or as arguments", async () => {
  const { AddHoldInvoice, SettleInvoice, CancelInvoice } = lnd.invoices.methods;
  const one = bytes("01");
  for (const given of ["5 01", "--amt 5 01", "5 --preimage 01"]) {
    await assertSends(`addinvoice ${given}`, methods.AddInvoice, { value: 5, r_preimage: one });
  }
  await assertSends("addinvoice --amt_msat 5 01 --private", methods.AddInvoice, {
    value_msat: 5,
    r_preimage: one,
    private: true,
  });
  await assertSends(
    "addinvoice --blind --num_blinded_hops 2 --blinded_path_incoming_channel_list 7,8",
    methods.AddInvoice,
    { is_blinded: true, blinded_path_config: { num_hops: 2, incoming_channel_list: [7, 8] } },
  );
  await assertSends("addholdinvoice 01 5", AddHoldInvoice, { hash: one, value: 5 });
  await assertSends("settleinvoice 01", SettleInvoice, { preimage: one });
  await assertSends("cancelinvoice 01", CancelInvoice, { payment_hash: one });
  await assertShowsHelp("addholdinvoice");
  await assertRejected({
    "addinvoice 0x5":
      'unable to decode amt argument: strconv.ParseInt: parsing "0x5": invalid syntax',
    "addinvoice 9223372036854775808":
      'unable to decode amt argument: strconv.ParseInt: parsing "9223372036854775808": value out of range',
  });
});

test("queryroutes asks for a route within a fixed or a relative fee limit", async () => {
  const query = { pub_key: "02", amt: 5 };
  const cases: Record<string, lnd.QueryRoutesRequestInput> = {
    "02 5": {},
    "--dest 02 5 --fee_limit 1": { fee_limit: { fixed: 1 } },
    "--amt 5 02 --fee_limit_percent 1": { fee_limit: { percent: 1 } },
    [`02 5 --ignore_pair ${key}:${otherKey}`]: {
      ignored_pairs: [{ from: bytes(key), to: bytes(otherKey) }],
    },
  };
  for (const [given, fields] of Object.entries(cases)) {
    await assertSends(`queryroutes ${given}`, methods.QueryRoutes, { ...query, ...fields });
  }
  await assertRejected({
    queryroutes: "dest argument missing",
    "queryroutes 02": "amt argument missing",
    "queryroutes 02 5 --fee_limit 1 --fee_limit_percent 1":
      "either fee_limit or fee_limit_percent can be set, but not both",
  });
});

test("a route is built from hops, and its fee is estimated for a node or a payment request", async () => {
  await assertSends(`buildroute --hops ${key},${otherKey} --amt 5`, BuildRoute, {
    hop_pubkeys: [bytes(key), bytes(otherKey)],
    amt_msat: 5000,
  });
  const estimate = "estimateroutefee";
  await assertSends(`${estimate} --dest 02 --amt 5`, EstimateRouteFee, {
    dest: bytes("02"),
    amt_sat: 5,
  });
  await assertSends(`${estimate} --pay_req lightning:lnbc`, EstimateRouteFee, {
    payment_request: "lnbc",
    timeout: 60,
  });
  await assertSends("resetmc", lnd.router.methods.ResetMissionControl, {});
  await assertRejected({
    buildroute: "hops required",
    [estimate]: "fee estimation arguments missing",
    [`${estimate} --dest 02 --pay_req lnbc`]: "either dest or pay_req can be set",
  });
});

test("fwdinghistory reads Unix times and times before now, by default the last day", async () => {
  const now = 1_800_000_000;
  const options = { clock: createVirtualClock(now * 1000 + 999) };
  const day = 24 * 60 * 60;
  const assertAsks = (given: string, request: lnd.ForwardingHistoryRequestInput) =>
    assertSends(
      `fwdinghistory ${given}`.trim(),
      methods.ForwardingHistory,
      { ...request, peer_alias_lookup: true },
      options,
    );
  await assertAsks("", { start_time: now - day });
  await assertAsks("1 2 3 4", { start_time: 1, end_time: 2, index_offset: 3, num_max_events: 4 });
  await assertAsks("--start_time=-99y", { start_time: 0 });
  const units = { s: 1, m: 60, h: 60 * 60, d: day, w: 7 * day, M: 30.44 * day, y: 365.25 * day };
  for (const [unit, seconds] of Object.entries(units)) {
    await assertAsks(`--start_time=-2${unit}`, { start_time: now - 2 * Math.round(seconds) });
  }
});
