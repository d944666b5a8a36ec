import assert from "node:assert/strict";
import { test } from "node:test";
import * as lnd from "@leaderlab/proto/lnd";
import { createMemoryLab, kit, ln } from "../testing/memory-lab.ts";

const signer = lnd.signer.methods;
const node = await createMemoryLab().start("--alias=alice");
const msg = Buffer.from("pay the baker");

test("messages are signed with the node's own keys, in each form, and verified", async () => {
  const key_loc = { key_family: 3, key_index: 7 };
  const key = await node.call(kit.DeriveKey, key_loc);
  const pubkey = key.raw_key_bytes;
  const { signature } = await node.call(signer.SignMessage, { msg, key_loc });
  assert.deepEqual([...signature.subarray(0, 2)], [0x30, signature.length - 2], "DER");
  const verify = (request: object) =>
    node.call(signer.VerifyMessage, { msg, signature, pubkey, ...request });
  assert.equal((await verify({})).valid, true);
  assert.equal((await verify({ msg: Buffer.from("pay the miller") })).valid, false);
  const { signature: schnorr } = await node.call(signer.SignMessage, {
    msg,
    key_loc,
    schnorr_sig: true,
  });
  assert.equal(
    (await verify({ signature: schnorr, pubkey: pubkey.subarray(1), is_schnorr_sig: true })).valid,
    true,
  );
  await assert.rejects(node.call(signer.SignMessage, { msg }), /a key locator MUST be passed in/);
});

test("two nodes derive the same shared key", async () => {
  const place = (key_index: number) => ({ key_family: 1, key_index });
  const [one, other] = await Promise.all(
    [1, 2].map((index) => node.call(kit.DeriveKey, place(index))),
  );
  const shared = (key_loc: object, ephemeral_pubkey: Uint8Array = Buffer.alloc(0)) =>
    node.call(signer.DeriveSharedKey, { key_loc, ephemeral_pubkey });
  const first = await shared(place(1), other?.raw_key_bytes);
  const second = await shared(place(2), one?.raw_key_bytes);
  assert.deepEqual(first.shared_key, second.shared_key);
});

test("accounts and addresses are listed, and an address signs", async () => {
  const { accounts } = await node.call(kit.ListAccounts, {});
  assert.deepEqual(
    accounts.slice(0, 4).map(({ derivation_path }) => derivation_path),
    ["m/49'/0'/0'", "m/84'/0'/0'", "m/86'/0'/0'", "m/1017'/1'/0'"],
  );
  assert.match(accounts[0]?.extended_public_key ?? "", /^upub/);
  for (const type of ["WITNESS_PUBKEY_HASH", "NESTED_PUBKEY_HASH", "TAPROOT_PUBKEY"] as const) {
    const { address: addr } = await node.call(ln.NewAddress, { type });
    const signed = await node.call(kit.SignMessageWithAddr, { msg, addr });
    const request = { msg, addr, signature: signed.signature };
    const verified = await node.call(kit.VerifyMessageWithAddr, request);
    assert.equal(verified.valid, true);
    const { account_with_addresses: all } = await node.call(kit.ListAddresses, {});
    assert.ok(all.some(({ addresses }) => addresses.some(({ address }) => address === addr)));
  }
});

test("signing and verifying refuse a bad address or signature in lnd's words", async () => {
  const { address: addr } = await node.call(ln.NewAddress, {});
  const { signature } = await node.call(kit.SignMessageWithAddr, { msg, addr });
  const mainnetAddress = "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4";
  await node.assertRejects(kit.VerifyMessageWithAddr, { msg, addr, signature }, [
    [{ signature: "!" }, "encoding of the signature: illegal base64 data at input byte 0"],
    [{ signature: "" }, "compact signature: malformed signature: wrong size: 0 != 65"],
    [{ addr: "x" }, "unable to decode address: decoded address is of unknown format"],
    [{ addr: mainnetAddress }, "encoded address is forthe wrong network"],
  ]);
  await node.assertRejects(kit.SignMessageWithAddr, {}, [
    [{ addr: "x" }, "unable to decode address: decoded address is of unknown format"],
    [{ addr: mainnetAddress }, "encoded address is for the wrong network"],
    [{ addr: "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080" }, "address not found: addr="],
  ]);
});

test("GetDebugInfo returns the log with include_log", async () => {
  const { log } = await node.call(ln.GetDebugInfo, { include_log: true });
  assert.match(log[0] ?? "", /^[\d-]+ [\d:.]+ \[INF\] LTND: /);
  assert.equal(log.at(-1), "");
});

test("GetDebugInfo shows the flags", async () => {
  const { config } = await node.call(ln.GetDebugInfo, {});
  assert.equal(config["alias"], "alice");
  assert.equal(config["bitcoin.regtest"], "true");
});
