import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { lightning, signer, walletKit } from "@leaderlab/proto/lnd";
import { createRpcClient, type RpcClient } from "@leaderlab/rpc/client";
import { type Lnd, startLnd } from "../embedded/start-lnd.ts";

let node: Lnd;
let client: RpcClient;
let options: { readonly metadata: { readonly macaroon: string } };
before(async () => {
  node = await startLnd({ seed: 5, flags: ["--alias=alice"] });
  client = createRpcClient(node.rpcAddress, { ca: Buffer.from(node.cert) });
  options = { metadata: { macaroon: node.macaroon } };
});
after(async () => {
  client.close();
  await node.stop();
});

const msg = Buffer.from("pay the baker");

test("messages are signed with the node's own keys, in each form, and verified", async () => {
  const key_loc = { key_family: 3, key_index: 7 };
  const key = await client.unary(walletKit.methods.DeriveKey, key_loc, options);
  const pubkey = key.raw_key_bytes;
  const { signature } = await client.unary(signer.methods.SignMessage, { msg, key_loc }, options);
  assert.deepEqual([...signature.subarray(0, 2)], [0x30, signature.length - 2], "DER");
  const verify = (request: object) =>
    client.unary(signer.methods.VerifyMessage, { msg, signature, pubkey, ...request }, options);
  assert.equal((await verify({})).valid, true);
  assert.equal((await verify({ msg: Buffer.from("pay the miller") })).valid, false);
  const { signature: schnorr } = await client.unary(
    signer.methods.SignMessage,
    { msg, key_loc, schnorr_sig: true },
    options,
  );
  assert.equal(
    (await verify({ signature: schnorr, pubkey: pubkey.subarray(1), is_schnorr_sig: true })).valid,
    true,
  );
  await assert.rejects(
    client.unary(signer.methods.SignMessage, { msg }, options),
    /a key locator MUST be passed in/,
  );
});

test("two nodes derive the same shared key", async () => {
  const place = (key_index: number) => ({ key_family: 1, key_index });
  const [one, other] = await Promise.all(
    [1, 2].map((index) => client.unary(walletKit.methods.DeriveKey, place(index), options)),
  );
  const shared = (key_loc: object, ephemeral_pubkey: Uint8Array = Buffer.alloc(0)) =>
    client.unary(signer.methods.DeriveSharedKey, { key_loc, ephemeral_pubkey }, options);
  const first = await shared(place(1), other?.raw_key_bytes);
  const second = await shared(place(2), one?.raw_key_bytes);
  assert.deepEqual(first.shared_key, second.shared_key);
});

test("accounts and addresses are listed, and an address signs", async () => {
  const { accounts } = await client.unary(walletKit.methods.ListAccounts, {}, options);
  assert.deepEqual(
    accounts.slice(0, 4).map(({ derivation_path }) => derivation_path),
    ["m/49'/0'/0'", "m/84'/0'/0'", "m/86'/0'/0'", "m/1017'/1'/0'"],
  );
  assert.match(accounts[0]?.extended_public_key ?? "", /^tpub/);
  for (const type of ["WITNESS_PUBKEY_HASH", "NESTED_PUBKEY_HASH", "TAPROOT_PUBKEY"] as const) {
    const { address: addr } = await client.unary(lightning.methods.NewAddress, { type }, options);
    const signed = await client.unary(
      walletKit.methods.SignMessageWithAddr,
      { msg, addr },
      options,
    );
    const request = { msg, addr, signature: signed.signature };
    const verified = await client.unary(walletKit.methods.VerifyMessageWithAddr, request, options);
    assert.equal(verified.valid, true);
    const { account_with_addresses: all } = await client.unary(
      walletKit.methods.ListAddresses,
      {},
      options,
    );
    assert.ok(all.some(({ addresses }) => addresses.some(({ address }) => address === addr)));
  }
});

test("the flags can be read, and no password", async () => {
  const { config } = await client.unary(
    lightning.methods.GetDebugInfo,
    { include_log: false } as object,
    options,
  );
  assert.equal(config["alias"], "alice");
  assert.equal(config["bitcoin.regtest"], "true");
});
