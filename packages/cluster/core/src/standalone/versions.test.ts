import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { request as httpsRequest } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { after, test } from "node:test";
import {
  readUsage,
  reportingCounters,
  UsageCounter,
  usageVariable,
} from "@leaderlab/lnd-lightning";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { getRelease, latestRelease } from "@leaderlab/lnd-node/release";
import { invoices, lightning, type RouteInput, router, versioner } from "@leaderlab/proto/lnd";
import { createRpcClient, type RpcClient } from "@leaderlab/rpc/client";
import { type Lnd, startLnd, startNetwork } from "./index.ts";

const { methods } = lightning;

function connect(node: Lnd) {
  const client = createRpcClient(node.rpcAddress, { ca: Buffer.from(node.cert) });
  const options = { metadata: { macaroon: node.macaroon } };
  const call: RpcClient["unary"] = (method, request) => client.unary(method, request, options);
  const rest = (method: string, path: string, body?: object) =>
    new Promise<Record<string, unknown>>((resolve, reject) => {
      const headers = { "Grpc-Metadata-macaroon": node.macaroon };
      httpsRequest(node.restUrl + path, { method, headers, ca: node.cert })
        .on("response", (response) => resolve(json(response) as never))
        .on("error", reject)
        .end(body && JSON.stringify(body));
    });
  after(async () => {
    client.close();
    await node.stop();
  });
  return { history: node.history, client, options, call, rest };
}

const [network, newest] = await Promise.all([startNetwork({ lndVersion: "0.17" }), startLnd()]);
const alice = connect(network.node("alice"));
const bob = connect(network.node("bob"));
const latest = connect(newest);
const addInvoice = (value: number) => bob.call(methods.AddInvoice, { value });

test("setting up a network uses nothing that differs between versions", () => {
  assert.deepEqual([alice.history.usage().uses, bob.history.usage().uses], [[], []]);
});

test("a node reports its version, and an unknown version is refused", async () => {
  assert.equal((await alice.call(methods.GetInfo, {})).version, "0.17.5-beta commit=v0.17.5-beta");
  assert.equal((await alice.call(versioner.methods.GetVersion, {})).app_minor, 17);
  await assert.rejects(
    startLnd({ lndVersion: "0.16" }),
    /expected a release from 0\.17\.0 to 0\.22\.0/,
  );
});

test("a version has only its own methods, routes and permissions", async () => {
  await assert.rejects(alice.call(methods.GetDebugInfo, {}), /unknown method GetDebugInfo/);
  assert.equal((await alice.rest("GET", "/v1/getdebuginfo"))["message"], "Not Found");
  const permitted = async ({ call }: typeof alice) => {
    const { method_permissions } = await call(methods.ListPermissions, {});
    return [methods.GetDebugInfo, methods.SendPayment].map(
      ({ path }) => path in method_permissions,
    );
  };
  assert.deepEqual(await permitted(alice), [false, true]);
  assert.deepEqual(await permitted(latest), [true, false]);
});

test("a newer field is missing in responses, ignored over gRPC and in queries, and refused in JSON", async () => {
  assert.equal("wallet_synced" in (await alice.rest("GET", "/v1/getinfo")), false);
  assert.equal((await alice.call(methods.GetInfo, {})).wallet_synced, false);
  const { transactions } = await alice.call(methods.GetTransactions, { max_transactions: 1 });
  assert.equal(transactions.length, 2);
  assert.ok("transactions" in (await alice.rest("GET", "/v1/transactions?max_transactions=x")));
  const { message } = await alice.rest("POST", "/v1/invoices", { is_blinded: true });
  assert.match(String(message), /unknown field "is_blinded"/);
});

test("SendPaymentSync reports a failed payment in its response, and a bad request as an error", async () => {
  const { payment_request, r_hash } = await addInvoice(1000);
  const paid = await alice.call(methods.SendPaymentSync, { payment_request, amt: 5 });
  assert.deepEqual(sha256(paid.payment_preimage), r_hash);
  assert.equal(paid.payment_route?.total_amt_msat, "1000000");
  const again = await alice.rest("POST", "/v1/channels/transactions", { payment_request });
  assert.equal(again["payment_error"], "invoice is already paid");
  const large = { payment_request: (await addInvoice(5_000_000)).payment_request };
  assert.equal(
    (await alice.call(methods.SendPaymentSync, large)).payment_error,
    "insufficient_balance",
  );
  await assert.rejects(alice.call(methods.SendPaymentSync, {}), /invalid key length/);
});

test("on a SendPayment stream, neither a held payment nor a bad request blocks the next one", async () => {
  const hash = sha256(Buffer.from("held"));
  const held = await bob.call(invoices.methods.AddHoldInvoice, { hash, value: 10 });
  const stream = alice.client.bidi(methods.SendPayment, alice.options);
  for (const { payment_request } of [held, { payment_request: "" }, await addInvoice(10)]) {
    stream.send({ payment_request });
  }
  stream.end();
  const errors: string[] = [];
  for await (const { payment_error } of stream) {
    errors.push(payment_error);
    if (errors.length === 2) await bob.call(invoices.methods.CancelInvoice, { payment_hash: hash });
  }
  assert.deepEqual(errors, ["invalid key length", "", "incorrect_payment_details"]);
});

test("the legacy calls for routes pay, and name the hop that failed", async () => {
  const { r_hash: payment_hash, payment_addr } = await addInvoice(7);
  const hop_pubkeys = [Buffer.from((await bob.call(methods.GetInfo, {})).identity_pubkey, "hex")];
  const built = await alice.call(router.methods.BuildRoute, {
    amt_msat: 7000,
    hop_pubkeys,
    payment_addr,
  });
  const route = built.route as RouteInput;
  const { payment_error } = await alice.call(methods.SendToRouteSync, {
    payment_hash_string: "ab",
    route,
  });
  assert.match(payment_error, /^IncorrectOrUnknownPaymentDetails\(amt=7000 mSAT, height=\d+\)@1$/);
  const { preimage } = await alice.call(router.methods.SendToRoute, { payment_hash, route });
  assert.deepEqual(sha256(preimage), payment_hash);
});

test("outgoing_chan_id restricts the first hop", async () => {
  const { payment_request } = await addInvoice(10);
  const pay = async (outgoing_chan_id = "") => {
    const request = {
      payment_request,
      outgoing_chan_id,
      timeout_seconds: 5,
      no_inflight_updates: true,
    };
    const updates = alice.client.serverStream(router.methods.SendPayment, request, alice.options);
    return (await updates[Symbol.asyncIterator]().next()).value.state;
  };
  assert.match(await pay("1"), /^FAILED_/);
  assert.equal(
    await pay((await alice.call(methods.ListChannels, {})).channels[0]?.chan_id),
    "SUCCEEDED",
  );
});

test("0.17 requires a timeout for payments, and deletes all of them without an option", async () => {
  assert.match(
    JSON.stringify(await alice.rest("POST", "/v2/router/send", {})),
    /timeout_seconds must be/,
  );
  await alice.call(methods.DeleteAllPayments, {});
  assert.deepEqual((await alice.call(methods.ListPayments, {})).payments, []);
});

test("the history counts what is deprecated or removed, even where the node no longer has it", async () => {
  await assert.rejects(latest.call(methods.SendPaymentSync, {}), /unknown method/);
  await latest.rest("POST", "/v1/channels/transactions", {});
  await latest.rest("POST", "/v2/router/send", { outgoingChanId: 1 });
  await latest.rest("POST", "/v2/router/send", { outgoing_chan_id: 1 });
  await latest.rest("GET", "/v1/invoice/00");
  await assert.rejects(latest.call(methods.SendCoins, { sat_per_byte: 1 }));
  assert.deepEqual(
    latest.history
      .deprecated()
      .map((use) => `${use.count} ${use.name} ${use.versions.removed} ${use.replacement}`),
    [
      "1 lnrpc.Lightning.SendPaymentSync 0.21 routerrpc.Router.SendPaymentV2",
      "1 POST /v1/channels/transactions 0.21 POST /v2/router/send",
      "2 routerrpc.SendPaymentRequest.outgoing_chan_id 0.21 outgoing_chan_ids",
      "1 lnrpc.SendCoinsRequest.sat_per_byte undefined sat_per_vbyte",
    ],
  );
});

test("a use has the version that added it only when the oldest one lacks it, and clearing forgets all", () => {
  const counter = new UsageCounter();
  counter.onUnknown("method", methods.SendPaymentSync.path, latestRelease);
  counter.onUnknown("method", "/lnrpc.Lightning/Nothing", latestRelease);
  counter.onUnknown("field", "routerrpc.SendPaymentRequest.cancelable", latestRelease);
  const { calls, uses } = counter.usage;
  assert.deepEqual([calls, uses.map(({ versions }) => "added" in versions)], [1, [false, true]]);
  assert.equal(counter.usage.methods?.[0]?.replacement, "routerrpc.Router.SendPaymentV2");
  counter.clear();
  assert.deepEqual(counter.usage, { calls: 0, uses: [] });
});

test("a node reports each call to the folder of `leaderlab upgrade`, for as long as that exists", (context) => {
  const folder = mkdtempSync(join(tmpdir(), "usage-test-"));
  process.env[usageVariable] = folder;
  context.after(() => delete process.env[usageVariable]);
  const [counter] = reportingCounters(getRelease("0.20"));
  counter?.onUnknown("method", methods.GetInfo.path, latestRelease);
  const getInfo = {
    name: "lnrpc.Lightning.GetInfo",
    calls: 1,
    succeeded: 0,
    failed: 0,
    notSimulated: 1,
  };
  assert.deepEqual(readUsage(folder), [
    { calls: 1, uses: [], methods: [getInfo], version: "0.20.8" },
  ]);
  rmSync(folder, { recursive: true });
  counter?.onUnknown("method", methods.GetInfo.path, latestRelease);
  assert.deepEqual(reportingCounters(latestRelease), []);
});
