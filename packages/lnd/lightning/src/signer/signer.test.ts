import assert from "node:assert/strict";
import { test } from "node:test";
import { sighasherOf } from "@leaderlab/ledger/signing";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { assertHas } from "@leaderlab/lnd-node/testing";
import * as lnd from "@leaderlab/proto/lnd";
import { schnorr, secp256k1 } from "@noble/curves/secp256k1.js";
import { ripemd160 } from "@noble/hashes/legacy.js";
import { HDKey } from "@scure/bip32";
import {
  bytes,
  createMemoryLab,
  foreignKey,
  hex,
  kit,
  ln,
  toScript,
} from "../testing/memory-lab.ts";
import { revocationSecret } from "./signing-keys.ts";

const signer = lnd.signer.methods;
const node = await createMemoryLab().start();
const locator = (key_index: number, key_family = 1) => ({ key_family, key_index });
const keyAt = async (...place: Parameters<typeof locator>) =>
  (await node.call(kit.DeriveKey, locator(...place))).raw_key_bytes;
const [key, second] = [await keyAt(0), await keyAt(1)];
const msg = bytes(32, 7);
const der = { prehash: false, format: "der" } as const;
const p2wpkh = (own: Buffer) => Buffer.of(0, 20, ...ripemd160(sha256(own)));
const p2pkh = (own: Buffer) => Buffer.of(0x76, 0xa9, ...p2wpkh(own).subarray(1), 0x88, 0xac);
/** Version 2, one input, and 900 satoshis to the key. */
const raw_tx_bytes = Buffer.concat([
  hex(`0200000001${"01".repeat(32)}0000000000ffffffff01840300000000000016`),
  p2wpkh(key),
  bytes(4, 0),
]);
const tx = sighasherOf(raw_tx_bytes);

/** BIP 341's output key of an internal key and a script root. */
function tweaked(internal: Buffer, root: Buffer): Buffer {
  const tweak = Buffer.from(schnorr.utils.taggedHash("TapTweak", internal, root)).toString("hex");
  const { Point } = secp256k1;
  const sum = Point.fromBytes(Buffer.of(2, ...internal)).add(
    Point.BASE.multiply(BigInt(`0x${tweak}`)),
  );
  return Buffer.from(sum.toBytes().subarray(1));
}

function spending(pk_script: Uint8Array, descriptor: lnd.signrpc.SignDescriptorInput) {
  const output = { pk_script, value: 1000 };
  const sign_descs = [{ output, key_desc: { key_loc: locator(0) }, ...descriptor }];
  return { raw_tx_bytes, prev_outputs: [output], sign_descs };
}

const sign = async (...input: Parameters<typeof spending>) =>
  Buffer.concat((await node.call(signer.SignOutputRaw, spending(...input))).raw_sigs);

test("keys of a family and addresses of each kind are handed out in order", async () => {
  for (const [key_index, raw_key_bytes] of [key, second].entries()) {
    const next = await node.call(kit.DeriveNextKey, { key_family: 1 });
    assert.deepEqual(next, { raw_key_bytes, key_loc: locator(key_index) });
  }
  assertHas(await node.call(kit.DeriveNextKey), { key_loc: locator(0, 0) });
  await node.assertRejects(kit.DeriveNextKey, {}, [
    [{ key_family: -1 }, "may not exceed 2147483647"],
  ]);
  await node.assertRejects(kit.DeriveKey, {}, [
    [locator(-1), "a negative key"],
    [locator(0, -1), "a negative key"],
  ]);
  await node.assertRejects(kit.NextAddr, {}, [
    [{ account: "x" }, 'account "x" in scope 84/0: account not found'],
    [{ type: "HYBRID_NESTED_WITNESS_PUBKEY_HASH" }, "invalid address type"],
  ]);
  await node.assertRejects(ln.NewAddress, {}, [[{ account: "x" }, 'account "x" in scope 84/0']]);
  for (const [type, name, start] of [
    ["NESTED_WITNESS_PUBKEY_HASH", "NESTED_PUBKEY_HASH", /^2/],
    ["WITNESS_PUBKEY_HASH", "WITNESS_PUBKEY_HASH", /^bcrt1q/],
    ["TAPROOT_PUBKEY", "TAPROOT_PUBKEY", /^bcrt1p/],
  ] as const) {
    const { addr } = await node.call(kit.NextAddr, { type, account: "default" });
    assert.match(addr, start);
    assert.equal((await node.call(ln.NewAddress, { type: `UNUSED_${name}` })).address, addr);
    assert.notEqual((await node.call(ln.NewAddress, { type: name })).address, addr);
  }
});

test("an account's extended key derives its addresses, which sign messages as Bitcoin Core does", async () => {
  const node = await createMemoryLab().start();
  for (let count = 0; count < 2; count++) await node.call(kit.NextAddr);
  const { addr } = await node.call(kit.NextAddr, { change: true });
  const { accounts } = await node.call(kit.ListAccounts, {
    name: "default",
    address_type: "WITNESS_PUBKEY_HASH",
  });
  assertHas(accounts, [
    { derivation_path: "m/84'/0'/0'", external_key_count: 2, internal_key_count: 1 },
  ]);
  const vpub = { public: 0x045f1cf6, private: 0x045f18bc };
  const account = HDKey.fromExtendedKey(accounts[0]?.extended_public_key ?? "", vpub);
  assertHas(account, { depth: 3, index: 2 ** 31 });
  const public_key = Buffer.from(account.deriveChild(1).deriveChild(0).publicKey ?? []);
  const listed = await node.call(kit.ListAddresses, { account_name: "default" });
  assertHas(listed.account_with_addresses[0]?.addresses, [
    { is_internal: false },
    { is_internal: false },
    {
      address: addr,
      is_internal: true,
      derivation_path: "m/84'/0'/0'/1/0",
      public_key,
      balance: "0",
    },
  ]);
  await node.assertRejects(kit.ListAddresses, {}, [[{ account_name: "x" }, "'x' not found"]]);
  assert.equal((await node.call(kit.ListAccounts)).accounts.at(-1)?.name, "act:255");
  await node.assertRejects(kit.ListAccounts, {}, [[{ name: "x" }, "'x' not found"]]);

  const { signature } = await node.call(kit.SignMessageWithAddr, { msg, addr });
  const compact = Buffer.from(signature, "base64");
  const digest = sha256(sha256("\x18Bitcoin Signed Message:\n\x20", msg));
  const recoverable = Buffer.of(Number(compact[0]) - 31, ...compact.subarray(1));
  const recovered = secp256k1.recoverPublicKey(recoverable, digest, { prehash: false });
  assert.deepEqual(Buffer.from(recovered), public_key);
  const verify = (changes: object) =>
    node.call(kit.VerifyMessageWithAddr, { msg, addr, signature, ...changes });
  assert.deepEqual(await verify({}), { valid: true, pubkey: public_key });
  assertHas(await verify({ msg: bytes(1) }), { valid: false });
});

test("a node's message verifies in its own graph, and another message gives an unknown key", async () => {
  const { signature } = await node.call(ln.SignMessage, { msg: bytes(1) });
  const verify = (request: lnd.VerifyMessageRequestInput) =>
    node.call(ln.VerifyMessage, { msg: bytes(1), signature, ...request });
  assert.deepEqual(await verify({}), { valid: true, pubkey: node.key });
  assertHas(await verify({ msg }), { valid: false });
  assert.deepEqual(await verify({ signature: signature.slice(8) }), { valid: false, pubkey: "" });
  await node.assertRejects(ln.SignMessage, {}, [[{}, "need a message to sign"]]);
  await node.assertRejects(ln.VerifyMessage, {}, [[{}, "need a message to verify"]]);
});

test("a message is signed under a tag, with a taproot tweak, or in compact form", async () => {
  const request = { msg: bytes(1), key_loc: locator(0) };
  const signed = async (more: lnd.signrpc.SignMessageReqInput) =>
    (await node.call(signer.SignMessage, { ...request, ...more })).signature;
  const tag = Buffer.from("t");
  const signature = await signed({ schnorr_sig: true, tag, schnorr_sig_tap_tweak: bytes(1) });
  const pubkey = tweaked(key.subarray(1), bytes(1));
  assert.ok(schnorr.verify(signature, schnorr.utils.taggedHash("t", request.msg), pubkey));
  const verification = { ...request, signature, pubkey, tag, is_schnorr_sig: true };
  assert.deepEqual(await node.call(signer.VerifyMessage, verification), { valid: true });
  const [header = 0, ...compact] = await signed({ compact_sig: true, double_hash: true });
  const recovered = secp256k1.recoverPublicKey(
    Buffer.of(header - 31, ...compact),
    sha256(bytes(1)),
  );
  assert.deepEqual(Buffer.from(recovered), key);
  await node.assertRejects(signer.SignMessage, { ...request, schnorr_sig: true }, [
    [{ msg: bytes(0) }, "a message to sign"],
    [{ key_loc: undefined }, "a key locator"],
    [{ key_loc: locator(-1) }, "a negative key"],
    [{ key_loc: locator(0, -1) }, "a negative key"],
    [{ compact_sig: true }, "compact format can not"],
    [{ tag, schnorr_sig: false }, "tag can only be used"],
    [{ tag: Buffer.from("BIP0340/aux") }, "BIP0340 prefix"],
    [{ tag: Buffer.from("TapSighash") }, "cannot be TapSighash"],
    [{ tag, double_hash: true }, "double hash and tag"],
  ]);
  await node.assertRejects(signer.VerifyMessage, verification, [
    [{ msg: bytes(0) }, "a message to verify"],
    [{ signature: bytes(0) }, "a signature to verify"],
    [{ pubkey: bytes(0) }, "a pubkey to verify"],
    [{ is_schnorr_sig: false }, "tag can only be used"],
    [{ pubkey: key }, "want 32, have 33"],
    [{ signature: bytes(1) }, "can't parse Schnorr signature"],
    [{ is_schnorr_sig: false, tag: bytes(0), pubkey: key }, "failed to decode signature"],
  ]);
});

test("a shared key with the curve's generator is the hash of the node's own key", async () => {
  const ephemeral_pubkey = hex(foreignKey);
  for (const [request, own] of [
    [{}, node.keyBytes],
    [{ key_loc: locator(1) }, second],
    [{ key_desc: { key_loc: locator(1) } }, second],
    [{ key_desc: { key_loc: locator(0), raw_key_bytes: key } }, key],
    [{ key_desc: { key_loc: locator(0), raw_key_bytes: second } }, second],
  ] as const) {
    const { shared_key } = await node.call(signer.DeriveSharedKey, {
      ephemeral_pubkey,
      ...request,
    });
    assert.deepEqual(shared_key, sha256(own));
  }
  await node.assertRejects(signer.DeriveSharedKey, { ephemeral_pubkey }, [
    [{ ephemeral_pubkey: bytes(0) }, "must provide ephemeral pubkey"],
    [{ ephemeral_pubkey: bytes(65) }, "compressed format"],
    [{ key_loc: {}, key_desc: {} }, "use either key_desc or key_loc"],
    [{ key_desc: {} }, "key_desc.key_loc must also be set"],
    [{ key_desc: { key_loc: locator(1), raw_key_bytes: key } }, "raw_key_bytes or key_index"],
  ]);
});

test("a revocation key is that of BOLT 3's test vector", () => {
  const base = Buffer.from(Array.from({ length: 32 }, (_, index) => index));
  assert.equal(
    Buffer.from(revocationSecret(base, Buffer.from(base).reverse())).toString("hex"),
    "d09ffff62ddb2297ab000cc85bcb4283fdeb6aa052affbc9dddcf33b61078110",
  );
});

test("an input is signed with the key that its descriptor names, by locator or by public key", async () => {
  const witness_script = p2wpkh(key);
  const digest = tx.preimageWitnessV0(0, p2pkh(key), 1, 1000n);
  const first = await keyAt(0, 0);
  for (const [key_desc, expected] of [
    [undefined, first],
    [{ raw_key_bytes: second }, second],
    [{ raw_key_bytes: second, key_loc: locator(0) }, key],
  ] as const) {
    const signature = await sign(witness_script, { witness_script, sighash: 1, key_desc });
    assert.ok(secp256k1.verify(signature, digest, expected, der));
  }
  const outputKey = tweaked(key.subarray(1), bytes(0));
  const taproot = Buffer.of(0x51, 32, ...outputKey);
  const [bip86, byKey, byLeaf] = [
    { sign_method: "SIGN_METHOD_TAPROOT_KEY_SPEND_BIP0086" },
    { sign_method: "SIGN_METHOD_TAPROOT_KEY_SPEND" },
    { sign_method: "SIGN_METHOD_TAPROOT_SCRIPT_SPEND" },
  ] as const;
  const signature = await sign(taproot, { ...bip86, sighash: 0x81 });
  assert.ok(
    schnorr.verify(signature, tx.preimageWitnessV1(0, [taproot], 0x81, [1000n]), outputKey),
  );
  const segwit = (more: lnd.signrpc.SignDescriptorInput) =>
    spending(witness_script, { witness_script, ...more });
  await node.assertRejects(signer.SignOutputRaw, spending(taproot, bip86), [
    [{ raw_tx_bytes: bytes(0) }, "a transaction to sign"],
    [{ raw_tx_bytes: bytes(1) }, "unable to decode tx"],
    [{ sign_descs: [] }, "at least one SignDescs"],
    [{ prev_outputs: [{}, {}] }, "doesn't match number of transaction inputs"],
    [{ prev_outputs: [] }, "missing its previous outpoint"],
    [segwit({ output: undefined }), "output must be set"],
    [segwit({ input_index: -1 }), "idx -1 but 1 txins"],
    [segwit({ input_index: 1 }), "idx 1 but 1 txins"],
    [segwit({ witness_script: bytes(0) }), "specified for segwit v0"],
    [segwit({ double_tweak: bytes(1) }), "invalid double_tweak"],
    [segwit({ key_desc: { raw_key_bytes: hex(foreignKey) } }), "not derived recently"],
    [segwit(bip86), "taproot_key_spend_bip86 is not compatible"],
    [spending(taproot, byLeaf), "specified for taproot script spend"],
    [spending(taproot, byKey), "tap tweak must be specified"],
    [spending(taproot, { ...bip86, tap_tweak: bytes(1) }), "tap tweak must be empty"],
    [spending(taproot, { ...bip86, sighash: 4 }), "invalid taproot sighash type: 4"],
  ]);
});

test("the witness of a wallet's address names its sighash type, except for taproot's default", async () => {
  const spend = async (type: lnd.AddressType, sighash: number) => {
    const script = hex(toScript((await node.call(ln.NewAddress, { type })).address));
    const response = await node.call(signer.ComputeInputScript, spending(script, { sighash }));
    const { witness = [], sig_script } = response.input_scripts[0] ?? {};
    return { script, signature: witness[0] ?? bytes(0), own: witness[1] ?? bytes(0), sig_script };
  };
  const plain = await spend("UNUSED_TAPROOT_PUBKEY", 0);
  const digest = tx.preimageWitnessV1(0, [plain.script], 0, [1000n]);
  assert.ok(schnorr.verify(plain.signature, digest, plain.script.subarray(2)));
  assert.deepEqual((await spend("UNUSED_TAPROOT_PUBKEY", 3)).signature.subarray(64), Buffer.of(3));
  assertHas(await spend("UNUSED_WITNESS_PUBKEY_HASH", 1), { sig_script: bytes(0) });
  const { signature, own, sig_script } = await spend("UNUSED_NESTED_PUBKEY_HASH", 1);
  assert.deepEqual(sig_script, Buffer.of(22, ...p2wpkh(own)));
  const legacy = tx.preimageWitnessV0(0, p2pkh(own), 1, 1000n);
  assert.ok(secp256k1.verify(signature.subarray(0, -1), legacy, own, der));
});

const keys = { all_signer_pubkeys: [key, second], version: "MUSIG2_VERSION_V100RC2" } as const;
const open = (index: number, more: lnd.signrpc.MuSig2SessionRequestInput = {}) =>
  node.call(signer.MuSig2CreateSession, { ...keys, key_loc: locator(index), ...more });

test("MuSig2 keys are combined in any order, and a session checks its keys and nonces", async () => {
  const plain = await node.call(signer.MuSig2CombineKeys, keys);
  const { combined_key } = await node.call(signer.MuSig2CombineKeys, {
    ...keys,
    all_signer_pubkeys: [second, key],
    taproot_tweak: { script_root: msg },
  });
  assert.deepEqual(combined_key, tweaked(plain.combined_key, msg));
  await node.assertRejects(signer.MuSig2CreateSession, { ...keys, key_loc: locator(0) }, [
    [{ version: undefined }, "unknown MuSig2 version"],
    [{ all_signer_pubkeys: [key] }, "at least two signing public keys"],
    [{ all_signer_pubkeys: [key, msg] }, "signer public key 1"],
    [{ tweaks: [{}] }, "tweak cannot be empty"],
    [{ taproot_tweak: {} }, "script root cannot be empty"],
    [{ key_loc: undefined }, "missing key_loc"],
    [{ other_signer_public_nonces: [msg, msg] }, "got 2 but expected a maximum of 1"],
    [{ other_signer_public_nonces: [msg] }, "index 0: invalid length, got 32 but expected 66"],
    [{ pregenerated_local_nonce: bytes(1) }, "must be 97 bytes, instead was 1"],
    [{ key_loc: locator(2) }, "not found in key set"],
  ]);
});

test("a MuSig2 session collects nonces, signs once, and ends with the final signature", async () => {
  const taproot_tweak = { key_spend_only: true };
  const pregenerated_local_nonce = Buffer.concat([bytes(31, 0), bytes(1), bytes(32, 2), key]);
  const mine = await open(0, { taproot_tweak, pregenerated_local_nonce });
  const { session_id, local_public_nonces: nonce, combined_key } = mine;
  assert.deepEqual([nonce.toString("hex", 0, 33), mine.have_all_nonces], [foreignKey, false]);
  assert.deepEqual(combined_key, tweaked(mine.taproot_internal_key, bytes(0)));
  const theirs = await open(1, { taproot_tweak, other_signer_public_nonces: [nonce] });
  assert.equal(theirs.have_all_nonces, true);
  const signing = { session_id, message_digest: msg };
  await node.assertRejects(signer.MuSig2Sign, signing, [
    [{}, "only have 1 of 2 required nonces"],
    [{ message_digest: bytes(1) }, "message digest size, got 1"],
    [{ session_id: bytes(1) }, "session ID size, got 1"],
  ]);
  await node.assertRejects(signer.MuSig2GetCombinedNonce, {}, [
    [{ session_id }, "missing combined nonce"],
  ]);
  const nonces = { session_id, other_signer_public_nonces: [theirs.local_public_nonces] };
  await node.assertRejects(signer.MuSig2RegisterNonces, nonces, [
    [{ other_signer_public_nonces: [] }, "at least one other signer"],
    [{ other_signer_public_nonces: [msg] }, "got 32 but expected 66"],
    [{ other_signer_public_nonces: [nonce, nonce] }, "only 1 other nonces remaining"],
  ]);
  assert.deepEqual(await node.call(signer.MuSig2RegisterNonces, nonces), { have_all_nonces: true });
  await node.assertRejects(signer.MuSig2RegisterNonces, nonces, [[{}, "already have all nonces"]]);
  await node.assertRejects(signer.MuSig2RegisterCombinedNonce, { session_id }, [
    [{ combined_public_nonce: msg }, "got 32 wanted 66"],
    [{ combined_public_nonce: nonce }, "already have all nonces"],
  ]);
  await node.call(signer.MuSig2Sign, signing);
  await node.assertRejects(signer.MuSig2Sign, signing, [[{}, "nonce already used"]]);
  const last = { session_id: theirs.session_id, message_digest: msg, cleanup: true };
  const { local_partial_signature: partial } = await node.call(signer.MuSig2Sign, last);
  await node.assertRejects(signer.MuSig2CombineSig, { session_id }, [
    [{}, "at least one partial signature"],
    [{ other_partial_signatures: [nonce] }, "got 66 wanted 32"],
    [{ other_partial_signatures: [partial, partial] }, "already have all sigs"],
  ]);
  const partials = { session_id, other_partial_signatures: [partial] };
  const final = await node.call(signer.MuSig2CombineSig, partials);
  assert.ok(final.have_all_signatures && schnorr.verify(final.final_signature, msg, combined_key));
  await node.assertRejects(signer.MuSig2Cleanup, {}, [
    [{ session_id }, "not found"],
    [last, "not found"],
  ]);
});

test("a MuSig2 session takes a combined nonce, and is gone after its cleanup", async () => {
  const { session_id, local_public_nonces: combined_public_nonce } = await open(0);
  await node.call(signer.MuSig2RegisterCombinedNonce, { session_id, combined_public_nonce });
  const stored = await node.call(signer.MuSig2GetCombinedNonce, { session_id });
  assert.deepEqual(stored, { combined_public_nonce });
  const partials = { session_id, other_partial_signatures: [msg] };
  assertHas(await node.call(signer.MuSig2CombineSig, partials), { have_all_signatures: false });
  await node.assertRejects(signer.MuSig2CombineSig, partials, [[{}, "call MuSig2Sign before"]]);
  await node.call(signer.MuSig2Cleanup, { session_id });
  await node.assertRejects(signer.MuSig2Cleanup, {}, [[{ session_id }, "not found"]]);
});

test("an imported script tree is built as btcd builds it, and a leaf with its proof gives the same key", async () => {
  const leaves = [1, 2, 3, 4, 5].map((value) => ({ leaf_version: 0xc0, script: bytes(1, value) }));
  const tagged = (tag: string, ...parts: Buffer[]) =>
    Buffer.from(schnorr.utils.taggedHash(tag, ...parts));
  const leaf = (value: number) => tagged("TapLeaf", Buffer.of(0xc0, 1, value));
  const branch = (...pair: Buffer[]) => tagged("TapBranch", ...pair.sort(Buffer.compare));
  const right = branch(branch(leaf(3), leaf(4)), leaf(5));
  const internal_public_key = key.subarray(1);
  const toKey = (root: Buffer) => tweaked(internal_public_key, root).toString("hex");
  for (const [request, expected] of [
    [{ full_tree: { all_leaves: leaves } }, toKey(branch(branch(leaf(1), leaf(2)), right))],
    [{ full_tree: { all_leaves: leaves.slice(0, 1) } }, toKey(leaf(1))],
    [{ root_hash_only: right }, toKey(right)],
    [{ full_key_only: true }, internal_public_key.toString("hex")],
  ] as const) {
    const { p2tr_address } = await node.call(kit.ImportTapscript, {
      internal_public_key,
      ...request,
    });
    assert.equal(toScript(p2tr_address), `5120${expected}`);
  }
  const proving = (...proof: Buffer[]) => ({
    partial_reveal: { revealed_leaf: leaves[0], full_inclusion_proof: Buffer.concat(proof) },
  });
  const importAs = (script: object) =>
    node.call(kit.ImportTapscript, { internal_public_key, ...script });
  assert.deepEqual(
    await importAs(proving(leaf(2), right)),
    await importAs({ full_tree: { all_leaves: leaves } }),
  );
  await node.assertRejects(kit.ImportTapscript, { internal_public_key }, [
    [proving(bytes(33)), "expected multiple of 32, got 1"],
    [{ partial_reveal: {} }, "missing revealed leaf"],
    [{}, "invalid script"],
    [{ internal_public_key: key }, "want 32, have 33"],
  ]);
});
