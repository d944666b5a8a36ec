import assert from "node:assert/strict";
import { test } from "node:test";
import * as lnd from "@leaderlab/proto/lnd";
import { foreignAddress as addr, startChannelLab } from "../testing/channel-lab.ts";

const ln = lnd.lightning.methods;
const kit = lnd.walletKit.methods;
const hex = (text: string) => Buffer.from(text, "hex");

/** Starts three nodes, and gives alice a confirmed coin of each amount. */
async function startWithCoins(...amounts: readonly number[]) {
  const lab = await startChannelLab({ flags: ["--maxpendingchannels=2"] });
  for (const amount of amounts) await lab.network.fund("alice", amount);
  return lab;
}

test("concurrent sends take different coins, or each other's change if they may", async () => {
  const { alice } = await startWithCoins(100_000, 200_000, 300_000);
  const send = (spend_unconfirmed: boolean) =>
    alice.call(ln.SendCoins, { addr, amount: 10_000, spend_unconfirmed });
  await Promise.all([false, false, false].map(send));
  await assert.rejects(send(false), /insufficient funds/);
  await Promise.all([true, true, true, true].map(send));
  assert.equal(Number((await alice.call(ln.WalletBalance)).total_balance), 600_000 - 7 * 10_144);
});

test("FundPsbt spends exactly the named inputs, which are locked until their owner releases them", async () => {
  const { alice } = await startWithCoins(89_856, 200_000, 300_000);
  const { utxos } = await alice.call(kit.ListUnspent, { min_confs: 1 });
  const outpoint =
    utxos.find(({ amount_sat }) => amount_sat === "89856")?.outpoint ?? assert.fail();
  const fund = (amount: number) =>
    alice.call(kit.FundPsbt, {
      raw: { inputs: [outpoint], outputs: { [addr]: amount } },
      target_conf: 6,
    });
  await assert.rejects(fund(90_000), /insufficient funds/);
  const { locked_utxos, change_output_index } = await fund(80_000);
  assert.equal(change_output_index, 0, "the smaller output comes first");
  assert.equal((await alice.call(ln.WalletBalance)).locked_balance, "89856");
  assert.equal((await alice.call(kit.ListUnspent)).utxos.length, 2);
  await assert.rejects(
    alice.call(ln.SendCoins, { addr, amount: 1000, outpoints: [outpoint] }),
    /not eligible/,
  );
  await assert.rejects(
    alice.call(kit.ReleaseOutput, { outpoint, id: Buffer.alloc(32, 1) }),
    /unlock not/,
  );
  await alice.call(kit.ReleaseOutput, { outpoint, id: locked_utxos[0]?.id });
  assert.equal((await alice.call(kit.ListUnspent)).utxos.length, 3);
});

test("with coin_select a second wallet adds a coin for a higher fee, and both sign", async () => {
  const { network, bob, carol } = await startWithCoins();
  await network.fund(
    (await bob.call(ln.NewAddress, { type: "NESTED_PUBKEY_HASH" })).address,
    50_000,
  );
  await network.fund((await carol.call(ln.NewAddress)).address, 60_000);
  const { funded_psbt: psbt } = await bob.call(kit.FundPsbt, {
    raw: { outputs: { [addr]: 40_000 } },
    sat_per_vbyte: 1,
  });
  const request = { coin_select: { psbt, add: true }, sat_per_vbyte: 10 };
  await assert.rejects(
    carol.call(kit.FundPsbt, { ...request, max_fee_ratio: 0.01 }),
    /exceeds max fee/,
  );
  const { funded_psbt, change_output_index } = await carol.call(kit.FundPsbt, request);
  assert.equal(change_output_index, 2);
  const { signed_psbt, signed_inputs } = await bob.call(kit.SignPsbt, { funded_psbt });
  assert.deepEqual(signed_inputs, [0]);
  const { raw_final_tx } = await carol.call(kit.FinalizePsbt, { funded_psbt: signed_psbt });
  await carol.call(kit.PublishTransaction, { tx_hex: raw_final_tx });
  assert.equal(Number((await carol.call(ln.WalletBalance)).total_balance), 60_000 - (2631 - 165));
  const conflicting = await bob.call(kit.SignPsbt, { funded_psbt: psbt });
  const late = await bob.call(kit.FinalizePsbt, { funded_psbt: conflicting.signed_psbt });
  await assert.rejects(
    bob.call(kit.PublishTransaction, { tx_hex: late.raw_final_tx }),
    /insufficient fee/,
  );
});

test("BumpFee sweeps an unconfirmed output, and replaces that sweep within its budget", async () => {
  const { network, alice } = await startWithCoins(200_000);
  const { txid } = await alice.call(ln.SendCoins, { addr, amount: 10_000 });
  const bump = (request: lnd.walletrpc.BumpFeeRequestInput) =>
    alice.call(kit.BumpFee, {
      outpoint: { txid_str: txid, output_index: 1 },
      immediate: true,
      ...request,
    });
  const fees = async () =>
    (await alice.call(kit.ListSweeps, { verbose: true })).transaction_details?.transactions.map(
      ({ total_fees }) => Number(total_fees),
    );
  await assert.rejects(bump({ outpoint: { txid_str: txid } }), /does not belong to the wallet/);
  assert.match((await bump({ sat_per_vbyte: 10 })).status, /CPFP/);
  assert.deepEqual(await fees(), [1112]);
  assert.match((await bump({ sat_per_vbyte: 30, budget: 2300 })).status, /rbf/);
  assert.deepEqual(await fees(), [2299]);
  assert.equal((await alice.call(kit.PendingSweeps)).pending_sweeps[0]?.broadcast_attempts, 2);
  network.mine();
  assert.deepEqual((await alice.call(kit.PendingSweeps)).pending_sweeps, []);
  const [confirmed] = (await alice.call(kit.ListUnspent)).utxos;
  await assert.rejects(bump({ outpoint: confirmed?.outpoint ?? {} }), /confirmed transaction/);
});

test("sending everything keeps the reserve of public channels", async () => {
  const { alice, bob } = await startWithCoins(100_000, 200_000, 300_000);
  await alice.open(bob);
  await alice.open(bob, { private: true, spend_unconfirmed: true });
  await alice.call(ln.SendCoins, { addr, send_all: true, spend_unconfirmed: true });
  assert.equal((await alice.call(ln.WalletBalance)).total_balance, "10000");
});

test("an imported script has the key of BIP 341's test vector; its coins are watched, not spent", async () => {
  const { network, carol } = await startWithCoins();
  const internal_public_key = hex(
    "187791b6f712a8ea41c8ecdd0ee77fab3e85263b37e1ec18a3651926b3a6cf27",
  );
  const leaf = {
    leaf_version: 192,
    script: hex("20d85a959b0290bf19bb89ed43c916be835475d013da4b362117393e25a48229b8ac"),
  };
  const { p2tr_address } = await carol.call(kit.ImportTapscript, {
    internal_public_key,
    full_tree: { all_leaves: [leaf] },
  });
  const again = { internal_public_key, partial_reveal: { revealed_leaf: leaf } };
  assert.deepEqual(await carol.call(kit.ImportTapscript, again), { p2tr_address });
  await network.fund(p2tr_address, 900_000);
  const { utxos } = await carol.call(kit.ListUnspent, { account: "imported" });
  assert.deepEqual(
    utxos.map(({ pk_script }) => pk_script),
    ["5120147c9c57132f6e7ecddba9800bb0c4449251c92a1e60371ee77557b6620f3ea3"],
  );
  assert.equal(
    (await carol.call(ln.WalletBalance)).account_balance["imported"]?.confirmed_balance,
    "900000",
  );
  await assert.rejects(carol.call(ln.SendCoins, { addr, amount: 800_000 }), /insufficient funds/);
});
