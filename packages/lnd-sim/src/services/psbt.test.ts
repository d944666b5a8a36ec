import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";
import { walletKit } from "@leaderlab/proto/lnd";
import { createRpcClient, type RpcClient } from "@leaderlab/rpc/client";
import { type Network, startNetwork } from "../embedded/start-network.ts";

const { methods } = walletKit;
const timeout = 60_000;
/** The regtest address of the key 0x01 repeated. */
const address = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

describe("partially signed transactions", { timeout }, () => {
  let network: Network;
  let client: RpcClient;
  let alice: { readonly metadata: { readonly macaroon: string } };
  before(async () => {
    network = await startNetwork({ nodes: ["alice"], channels: [] });
    const { rpcAddress, cert, macaroon } = network.node("alice");
    client = createRpcClient(rpcAddress, { ca: Buffer.from(cert) });
    alice = { metadata: { macaroon } };
  });
  after(async () => {
    client.close();
    await network.stop();
  });

  test("one that cannot be read, paid or finished is refused with lnd's words", async () => {
    const garbage = Buffer.from("psbt\xff?", "latin1");
    const raw = { outputs: { [address]: 70_000 } };
    const fund = (request: object) =>
      client.unary(methods.FundPsbt, { sat_per_vbyte: 2, ...request }, alice);
    await assert.rejects(fund({ raw }), {
      code: "UNKNOWN",
      message:
        "wallet couldn't fund PSBT: error creating funding TX: insufficient funds available to construct transaction",
    });
    await assert.rejects(fund({ psbt: garbage }), {
      message: "could not parse PSBT: Invalid PSBT serialization format",
    });
    await assert.rejects(fund({ psbt: Buffer.from("psbt?") }), /incorrect magic bytes/);
    await assert.rejects(fund({}), { message: /^transaction template missing/ });
    await assert.rejects(client.unary(methods.FundPsbt, { raw }, alice), {
      message: /^fee definition missing/,
    });
    await assert.rejects(fund({ raw, custom_lock_id: Buffer.from([1]) }), {
      message: "custom lock ID must be exactly 32 bytes",
    });
    const inputs = [{ txid_str: "ab".repeat(32), output_index: 0 }];
    await assert.rejects(fund({ raw: { ...raw, inputs } }), {
      message: "input 0 not found in list of non-locked UTXO",
    });
    const unreadable = { message: "error parsing PSBT: Invalid PSBT serialization format" };
    const request = { funded_psbt: garbage };
    await assert.rejects(client.unary(methods.SignPsbt, request, alice), unreadable);
    await assert.rejects(client.unary(methods.FinalizePsbt, request, alice), unreadable);
  });

  test("coins that are set aside are not used twice", async () => {
    await network.fund("alice", 100_000);
    const request = { raw: { outputs: { [address]: 70_000 } }, sat_per_vbyte: 2 };
    const { locked_utxos } = await client.unary(methods.FundPsbt, request, alice);
    assert.equal(locked_utxos.length, 1);
    await assert.rejects(client.unary(methods.FundPsbt, request, alice), /insufficient funds/);
  });
});
