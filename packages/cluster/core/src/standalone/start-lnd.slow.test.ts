import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { connect } from "node:net";
import { test } from "node:test";
import { createLightningNetwork } from "@leaderlab/lnd-lightning";
import * as lnd from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";
import { type Lnd, type LndOptions, startLnd } from "./index.ts";

const { AddInvoice, GetInfo, LookupInvoice } = lnd.lightning.methods;
const { SendPaymentV2 } = lnd.router.methods;

/** A node and a client of it. */
async function startWithClient(options?: LndOptions) {
  const node = await startLnd({ directPayments: true, ...options });
  const client = createRpcClient(node.rpcAddress, { ca: Buffer.from(node.cert) });
  const settings = { metadata: { macaroon: node.macaroon } };
  const pay = async (payment_request: string) => {
    const request = { payment_request, timeout_seconds: 60, no_inflight_updates: true };
    for await (const payment of client.serverStream(SendPaymentV2, request, settings)) {
      return payment;
    }
    return undefined;
  };
  return {
    node,
    client,
    pay,
    invoice: (value: string) => client.unary(AddInvoice, { value }, settings),
    find: (r_hash: Buffer) => client.unary(LookupInvoice, { r_hash }, settings),
    info: () => client.unary(GetInfo, {}, settings),
    async [Symbol.asyncDispose]() {
      client.close();
      await node[Symbol.asyncDispose]();
    },
  };
}

test("a node serves when it has started, and leaves nothing behind", async () => {
  let node: Lnd;
  {
    await using started = await startWithClient({ lndFlags: ["--alias=alice"] });
    node = started.node;
    const { alias, synced_to_chain } = await started.info();
    assert.deepEqual([alias, synced_to_chain, node.state], ["alice", true, "SERVER_ACTIVE"]);
    assert.equal(readFileSync(node.macaroonPath, "hex"), node.macaroon);
    assert.equal(node.history.calls(GetInfo)[0]?.response?.alias, "alice");
  }
  assert.equal(existsSync(node.certPath), false);
});

test("an invoice is paid from outside, once", async () => {
  await using payee = await startWithClient();
  const { payment_request, r_hash } = await payee.invoice("1000");
  const preimage = await payee.node.payInvoice(payment_request);
  assert.deepEqual(createHash("sha256").update(preimage, "hex").digest(), r_hash);
  assert.equal((await payee.find(r_hash)).state, "SETTLED");
  await assert.rejects(payee.node.payInvoice(payment_request), /refused/);
});

test("nodes on one network pay each other, unless the test decides otherwise", async () => {
  const lightning = createLightningNetwork();
  await using payer = await startWithClient({ lightning });
  await using payee = await startWithClient({ lightning });
  const first = await payee.invoice("5");
  assert.equal((await payer.pay(first.payment_request))?.status, "SUCCEEDED");

  payer.node.decidePayments(({ amountMsat }) =>
    amountMsat > 5000n ? { failure: "FAILURE_REASON_NO_ROUTE" } : undefined,
  );
  const failed = await payer.pay((await payee.invoice("6")).payment_request);
  assert.deepEqual([failed?.status, failed?.failure_reason], ["FAILED", "FAILURE_REASON_NO_ROUTE"]);
  assert.equal((await payer.pay((await payee.invoice("5")).payment_request))?.status, "SUCCEEDED");
});

test("a node is held in a state until it is released", async () => {
  await using node = await startLnd({ holdIn: "RPC_ACTIVE" });
  assert.equal(node.state, "RPC_ACTIVE");
  node.release();
  const state = async () => {
    const client = createRpcClient(node.rpcAddress, { ca: Buffer.from(node.cert) });
    try {
      const states = client.serverStream(lnd.state.methods.SubscribeState, {});
      for await (const { state } of states) if (state === "SERVER_ACTIVE") return state;
      return undefined;
    } finally {
      client.close();
    }
  };
  assert.equal(await state(), "SERVER_ACTIVE");
});

test("a node that was killed starts again, with its ports, invoices and overrides", async () => {
  await using payee = await startWithClient({ lndFlags: ["--alias=alice"] });
  const { node } = payee;
  const { payment_request, r_hash } = await payee.invoice("1000");
  node.override({ blockHeight: 77 });
  const { rpcAddress, cert, macaroon } = node;
  await node.kill();
  await assert.rejects(node.payInvoice(payment_request), /not on this network/);
  await node.restart();
  assert.deepEqual([node.rpcAddress, node.cert, node.macaroon], [rpcAddress, cert, macaroon]);
  await node.payInvoice(payment_request);
  assert.equal((await payee.find(r_hash)).state, "SETTLED");
  assert.equal((await payee.info()).block_height, 77);
});

test("a disposed node is not restarted, and a restart leaves stopped time stopped", async () => {
  const node = await startLnd({ clock: "virtual" });
  await Promise.all([node.restart(), node.restart()]);
  assert.equal(node.state, "SERVER_ACTIVE");
  await node.advance("1s");
  await Promise.all([
    assert.rejects(node.restart(), /its files were deleted/),
    node[Symbol.asyncDispose](),
  ]);
  assert.equal(existsSync(node.certPath), false);
});

test("with a virtual clock, an invoice expires only when the test advances it", async () => {
  await using payee = await startWithClient({ clock: "virtual", seed: 1 });
  const { payment_request, r_hash } = await payee.invoice("1");
  await payee.node.advance("25h");
  assert.equal((await payee.find(r_hash)).state, "CANCELED");
  await assert.rejects(payee.node.payInvoice(payment_request), /refused/);
});

test("a flag that lnd refuses is refused in its words, and passwords are not kept", async () => {
  await assert.rejects(startLnd({ lndFlags: ["--nosuch"] }), /startLnd: .*unknown flag `nosuch'/);
  await using node = await startLnd({ holdIn: "NON_EXISTING" });
  const client = createRpcClient(node.rpcAddress, { ca: Buffer.from(node.cert) });
  const { GenSeed } = lnd.walletUnlocker.methods;
  await client.unary(GenSeed, { aezeed_passphrase: Buffer.from("secret") });
  client.close();
  const [call] = node.history.calls(GenSeed);
  assert.equal(call?.request?.aezeed_passphrase.toString(), "(not kept)");
  assert.equal(new Set(call?.response?.cipher_seed_mnemonic).size, 1);
});

test("a port that is in use is named, and a payment that waits ends with its node", async () => {
  await using lab = await startWithClient();
  const { node, client } = lab;
  const settings = { metadata: { macaroon: node.macaroon } };
  const rest = node.restUrl.replace("https://", "");
  const taken = (flag: string, address: string) => startLnd({ lndFlags: [`--${flag}=${address}`] });
  const inUse = { name: "ListenError", message: new RegExp(`already in use ${rest}`) };
  await assert.rejects(taken("rpclisten", rest), inUse);
  await assert.rejects(taken("restlisten", rest), inUse);
  const { AddHoldInvoice, SubscribeSingleInvoice } = lnd.invoices.methods;
  const r_hash = Buffer.alloc(32, 1);
  const added = await client.unary(AddHoldInvoice, { hash: r_hash, value: 1 }, settings);
  const paying = assert.rejects(
    node.payInvoice(added.payment_request),
    /the payee stopped before it replied/,
  );
  for await (const { htlcs } of client.serverStream(SubscribeSingleInvoice, { r_hash }, settings)) {
    if (htlcs.length === 0) continue;
    assert.equal(htlcs[0]?.accept_height, 1);
    break;
  }
  await node.stop();
  await paying;
});

test("REST closes a connection whose headers take longer than --http-header-timeout", async () => {
  await using node = await startLnd({ lndFlags: ["--no-rest-tls", "--http-header-timeout=50ms"] });
  const { hostname, port } = new URL(node.restUrl);
  const socket = connect(Number(port), hostname).on("error", () => {});
  socket.resume().write("GET /v1/state HTTP/1.1\r\nHost: lnd\r\n");
  await new Promise((resolve) => socket.once("close", resolve));
  assert.equal(socket.bytesRead, 0);
});

test("a paused node answers only once it is resumed, and the clock keeps running", async () => {
  await using lab = await startWithClient();
  const { node, client } = lab;
  await lab.info();
  await node.pause();
  assert.deepEqual([node.isPaused, node.time.mode], [true, "real"]);
  await assert.rejects(node.advance("1s"), /Call time\.pause\(\) first/);
  const settings = { metadata: { macaroon: node.macaroon }, signal: AbortSignal.timeout(300) };
  await assert.rejects(client.unary(GetInfo, {}, settings));
  await assert.rejects(node.pause(), /lnd is already paused/);
  const answer = lab.info();
  await node.resume();
  await answer;
  node.time.pause();
  await lab.info();
});

test("stop keeps the wallet, ends a paused node too, and takes the counterparty's peer along", async () => {
  await using payee = await startWithClient();
  const { node } = payee;
  const { payment_request } = await payee.invoice("1000");
  const { invoice } = await node.counterparty.createInvoice();
  await node.pause();
  await node.stop();
  assert.equal(node.state, undefined);
  await assert.rejects(node.counterparty.createInvoice(), /offline/);
  await node.start();
  await node.payInvoice(payment_request);
  assert.equal((await node.counterparty.lookupInvoice(invoice)).state, "open");
});

test("a node that is held in LOCKED has a wallet", async () => {
  await using node = await startLnd({ holdIn: "LOCKED", clock: "virtual" });
  assert.equal(node.state, "LOCKED");
  await node.restart();
  assert.equal(node.state, "LOCKED");
});
