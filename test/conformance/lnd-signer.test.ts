import assert from "node:assert/strict";
import { after, test } from "node:test";
import { startLnd } from "@leaderlab/cluster-core/standalone";
import { lightning, signer, type signrpc, walletKit } from "@leaderlab/proto/lnd";
import { createRpcClient, type RpcClient } from "@leaderlab/rpc/client";
import { schnorr, secp256k1 } from "@noble/curves/secp256k1.js";
import * as btc from "@scure/btc-signer";
import { taprootTweakPubkey } from "@scure/btc-signer/utils.js";

const { methods } = signer;
const node = await startLnd({ seed: 3 });
const client = createRpcClient(node.rpcAddress, { ca: Buffer.from(node.cert) });
const call: RpcClient["unary"] = (method, request) =>
  client.unary(method, request, { metadata: { macaroon: node.macaroon } });
after(async () => {
  client.close();
  await node.stop();
});

const locator = (key_index: number) => ({ key_family: 21, key_index });
const keyAt = async (index: number) =>
  (await call(walletKit.methods.DeriveKey, locator(index))).raw_key_bytes;
const key = await keyAt(1);
const root = Buffer.alloc(32, 7);
const der = { prehash: false, format: "der" } as const;
const tx = new btc.Transaction();
tx.addInput({ txid: Buffer.alloc(32, 1), index: 0 });
tx.addOutput({ script: btc.p2wpkh(key).script, amount: 900n });

function spending(pk_script: Uint8Array, descriptor: signrpc.SignDescriptorInput) {
  const output = { pk_script, value: 1000 };
  const sign_descs = [{ output, key_desc: { raw_key_bytes: key }, ...descriptor }];
  return { raw_tx_bytes: tx.unsignedTx, prev_outputs: [output], sign_descs };
}

async function sign(script: Uint8Array, descriptor: signrpc.SignDescriptorInput) {
  return Buffer.concat((await call(methods.SignOutputRaw, spending(script, descriptor))).raw_sigs);
}

test("SignOutputRaw signs a witness script with a tweaked key", async () => {
  const witness_script = btc.p2pk(key).script;
  const signature = await sign(btc.p2wsh(btc.p2pk(key)).script, {
    witness_script,
    sighash: 1,
    single_tweak: Buffer.of(1),
  });
  const tweaked = secp256k1.Point.fromBytes(key).add(secp256k1.Point.BASE).toBytes();
  assert.ok(
    secp256k1.verify(signature, tx.preimageWitnessV0(0, witness_script, 1, 1000n), tweaked, der),
  );
});

test("SignOutputRaw signs both paths of a taproot output, and checks the method", async () => {
  const [outputKey] = taprootTweakPubkey(key.subarray(1), root);
  const script = Buffer.of(0x51, 32, ...outputKey);
  const digest = (leaf?: Buffer) => tx.preimageWitnessV1(0, [script], 0, [1000n], -1, leaf);
  const byKey = await sign(script, {
    sign_method: "SIGN_METHOD_TAPROOT_KEY_SPEND",
    tap_tweak: root,
  });
  assert.ok(schnorr.verify(byKey, digest(), outputKey));
  const witness_script = Buffer.of(0x51);
  const byLeaf = await sign(script, {
    sign_method: "SIGN_METHOD_TAPROOT_SCRIPT_SPEND",
    witness_script,
  });
  assert.ok(schnorr.verify(byLeaf, digest(witness_script), key.subarray(1)));
  await assert.rejects(sign(script, {}), /witness_v0 is not compatible/);
  await assert.rejects(sign(script, { input_index: 1 }), /idx 1 but 1 txins/);
});

test("ComputeInputScript spends the wallet's own addresses only", async () => {
  const { address } = await call(lightning.methods.NewAddress, { type: "NESTED_PUBKEY_HASH" });
  const script = btc.OutScript.encode(btc.Address(btc.TEST_NETWORK).decode(address) as never);
  const [spent] = (await call(methods.ComputeInputScript, spending(script, { sighash: 1 })))
    .input_scripts;
  const [signature, own] = spent?.witness ?? [];
  assert.ok(signature && own);
  assert.deepEqual(spent?.sig_script, Buffer.of(22, ...btc.p2wpkh(own).script));
  const digest = tx.preimageWitnessV0(0, btc.p2pkh(own).script, 1, 1000n);
  assert.ok(secp256k1.verify(signature.subarray(0, -1), digest, own, der));
  await assert.rejects(call(methods.ComputeInputScript, spending(root, {})), /does not belong/);
});

test("two MuSig2 sessions make one signature for a taproot key, and never reuse a nonce", async () => {
  const all_signer_pubkeys = [key, await keyAt(2)];
  const keys = {
    all_signer_pubkeys,
    taproot_tweak: { script_root: root },
    version: "MUSIG2_VERSION_V100RC2",
  } as const;
  const { taproot_internal_key } = await call(methods.MuSig2CombineKeys, keys);
  const open = (index: number, other_signer_public_nonces: Buffer[] = []) =>
    call(methods.MuSig2CreateSession, {
      ...keys,
      key_loc: locator(index),
      other_signer_public_nonces,
    });
  const signIn = (session_id: Buffer) =>
    call(methods.MuSig2Sign, { session_id, message_digest: root });
  await assert.rejects(open(3), /not found in key set/);
  const { session_id, local_public_nonces } = await open(1);
  const second = await open(2, [local_public_nonces]);
  await assert.rejects(signIn(session_id), /only have 1 of 2 required nonces/);
  const combined = await call(methods.MuSig2GetCombinedNonce, { session_id: second.session_id });
  await call(methods.MuSig2RegisterCombinedNonce, { session_id, ...combined });
  await signIn(session_id);
  await assert.rejects(signIn(session_id), /nonce already used/);
  const other_partial_signatures = [(await signIn(second.session_id)).local_partial_signature];
  const { final_signature } = await call(methods.MuSig2CombineSig, {
    session_id,
    other_partial_signatures,
  });
  assert.ok(
    schnorr.verify(final_signature, root, taprootTweakPubkey(taproot_internal_key, root)[0]),
  );
  await assert.rejects(call(methods.MuSig2Cleanup, { session_id }), /not found/);
});
