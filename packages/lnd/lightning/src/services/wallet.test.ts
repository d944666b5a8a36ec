import assert from "node:assert/strict";
import { test } from "node:test";
import { assertHas } from "@leaderlab/lnd-node/testing";
import type * as lnd from "@leaderlab/proto/lnd";
import {
  bytes,
  createChainLab,
  foreignAddress,
  foreignKey,
  hex,
  kit,
  ln,
  toScript,
} from "../testing/memory-lab.ts";
import type { MemoryNode } from "../testing/memory-node.ts";

const lab = await createChainLab();
const foreignScript = hex(toScript(foreignAddress));
const toForeign = { addr: foreignAddress, amount: 10_000 };
const reversed = (text: string) => hex(text).reverse();
const shown = (node: MemoryNode, txid: string) => node.call(kit.GetTransaction, { txid });

test("a transaction shows what the wallet gained or lost, its fee, and which parts are the wallet's", async () => {
  const node = await lab.start();
  const news = node.stream(ln.SubscribeTransactions);
  const coin = await lab.fund(node, 100_000);
  assertHas(await shown(node, coin.txid), { amount: "100000", total_fees: "0", label: "" });
  await news.take();
  const { txid } = await node.call(ln.SendCoins, { ...toForeign, sat_per_vbyte: 2 });
  const sent = await news.one();
  // One P2WPKH input, one P2WPKH and one taproot output: 153 vbytes.
  assertHas(sent, {
    tx_hash: txid,
    amount: "-10306",
    total_fees: "306",
    label: "external",
    num_confirmations: 0,
    block_height: 0,
    block_hash: "",
    previous_outpoints: [
      { outpoint: `${coin.txid}:${coin.outpoint.output_index}`, is_our_output: true },
    ],
  });
  assertHas(
    sent.output_details.toSorted((a, b) => Number(a.amount) - Number(b.amount)),
    [
      { address: foreignAddress, output_type: "SCRIPT_TYPE_WITNESS_V0_PUBKEY_HASH" },
      { amount: "89694", is_our_address: true, output_type: "SCRIPT_TYPE_WITNESS_V1_TAPROOT" },
    ],
  );
  assert.deepEqual(
    sent.dest_addresses,
    sent.output_details.map(({ address }) => address),
  );
  await lab.mine(2);
  assertHas(await shown(node, txid), {
    num_confirmations: 2,
    block_height: lab.height() - 1,
    block_hash: lab.ledger.chain.blockAt(lab.height() - 1)?.hash ?? "",
  });
  await news.take();
  lab.ledger.fund(toScript(foreignAddress), 5000n);
  assert.deepEqual(await news.take(), []);
  await node.assertRejects(kit.GetTransaction, {}, [[{ txid: "00" }, "can not find transaction"]]);
});

test("transactions and coins are selected by height, confirmations and offset", async () => {
  const node = await lab.start();
  await lab.fund(node, 1000, "NESTED_PUBKEY_HASH");
  await lab.fund(node, 2000, "TAPROOT_PUBKEY");
  await lab.fund(node, 30_000);
  const top = lab.height();
  const { address } = await node.call(ln.NewAddress);
  await node.call(ln.SendCoins, { addr: address, amount: 10_000, sat_per_vbyte: 2 });
  const amounts = async (request: lnd.GetTransactionsRequestInput) =>
    (await node.call(ln.GetTransactions, request)).transactions.map(({ amount }) => +amount);
  assert.deepEqual(await amounts({}), [-306, 30_000, 2000, 1000]);
  assert.deepEqual(await amounts({ start_height: top, end_height: -1 }), [-306, 30_000]);
  assert.deepEqual(await amounts({ start_height: top - 1, end_height: top - 1 }), [2000]);
  assert.deepEqual(await amounts({ end_height: 1 }), []);
  assert.deepEqual(await amounts({ account: "imported" }), []);
  assertHas(await node.call(ln.GetTransactions, { index_offset: 1, max_transactions: 2 }), {
    transactions: [{ amount: "30000" }, { amount: "2000" }],
    first_index: "1",
    last_index: "2",
  });
  assertHas(await node.call(ln.GetTransactions, { end_height: 1 }), { last_index: "0" });

  const coins = async (request: lnd.walletrpc.ListUnspentRequestInput) =>
    (await node.call(kit.ListUnspent, request)).utxos.map((utxo) => +utxo.amount_sat).sort();
  assert.deepEqual(await coins({}), [1000, 10_000, 19_694, 2000]);
  assert.deepEqual(await coins({ unconfirmed_only: true }), [10_000, 19_694]);
  assert.deepEqual(await coins({ min_confs: 2, max_confs: 2 }), [2000]);
  assertHas((await node.call(ln.ListUnspent, { min_confs: 3, max_confs: 9 })).utxos, [
    { address_type: "NESTED_PUBKEY_HASH", confirmations: "3" },
  ]);
  await node.assertRejects(kit.ListUnspent, {}, [
    [{ unconfirmed_only: true, min_confs: 1 }, "must be zero if unconfirmed_only"],
    [{ unconfirmed_only: true, max_confs: 1 }, "must be zero if unconfirmed_only"],
    [{ min_confs: -1 }, "min confirmations must be >= 0"],
    [{ min_confs: 2, max_confs: 1 }, "max confirmations must be >= min"],
  ]);

  const balances = { confirmed_balance: "3000", unconfirmed_balance: "29694" };
  const balance = await node.call(ln.WalletBalance);
  assertHas(balance, { ...balances, total_balance: "32694", locked_balance: "0" });
  assert.deepEqual(balance.account_balance, { default: balances });
  assertHas(await node.call(ln.WalletBalance, { min_confs: 3 }), { confirmed_balance: "1000" });
  assertHas(await node.call(ln.WalletBalance, { account: "imported" }), { total_balance: "0" });
  await node.assertRejects(ln.WalletBalance, {}, [
    [{ account: "x" }, "account name 'x' not found"],
  ]);
});

test("a request to send coins is checked before anything is spent", async () => {
  const node = await lab.start();
  const { outpoint, txid } = await lab.fund(node, 100_000);
  await node.assertRejects(ln.SendCoins, toForeign, [
    [{ sat_per_byte: 1 }, "sat_per_byte is no longer supported"],
    [{ sat_per_vbyte: 1, target_conf: 1 }, "fee preference conflict"],
    [{ min_confs: -1 }, "must be a non-negative number"],
    [{ min_confs: 1, spend_unconfirmed: true }, "SpendUnconfirmed set to true"],
    [{ min_confs: 2 }, "insufficient funds available"],
    [{ addr: foreignKey }, "cannot send coins to pubkeys"],
    [{ addr: "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4" }, "not valid for this network: regtest"],
    [{ send_all: true }, "amount set while SendAll is active"],
    [{ label: "é".repeat(251) }, "label length: 502 exceeds limit of 500"],
    [{ amount: -1 }, "amount is negative"],
    [{ amount: 0 }, "output is dust"],
    [{ amount: 293 }, "output is dust"],
    [{ amount: "2100000000000001" }, "exceeds maximum value"],
    [{ amount: "2100000000000000" }, "insufficient funds available"],
    [{ outpoints: [outpoint, outpoint] }, "duplicate values"],
    [{ outpoints: [{ ...outpoint, output_index: 9 }] }, "unknown output"],
    [{ outpoints: [{ txid_str: "zz" }] }, "cannot create chainhash"],
  ]);
  await node.assertRejects(ln.SendMany, {}, [[{}, "no outputs"]]);
  await node.assertRejects(kit.SendOutputs, {}, [
    [{}, "at least one output to create"],
    [{ outputs: [{ value: 100_001, pk_script: foreignScript }] }, "insufficient reserves"],
    [{ outputs: [{ value: 100_000, pk_script: foreignScript }] }, "insufficient funds available"],
  ]);
  const label = "x".repeat(500);
  const outpoints = [{ txid_str: txid, output_index: outpoint.output_index }];
  const sent = await node.call(ln.SendCoins, { ...toForeign, amount: 294, label, outpoints });
  assert.equal((await shown(node, sent.txid)).label, label);
});

test("a fee estimate takes the largest coin, or exactly the named ones, and spends nothing", async () => {
  const node = await lab.start("--coin-selection-strategy=random");
  const [small, large] = [await lab.fund(node, 50_000), await lab.fund(node, 60_000)];
  const request = { AddrToAmount: { [foreignAddress]: 10_000 }, target_conf: 1 };
  const getInputs = async (more: lnd.EstimateFeeRequestInput) =>
    (await node.call(ln.EstimateFee, { ...request, ...more })).inputs.map(
      (input) => input.txid_str,
    );
  const drawn = async (more: lnd.EstimateFeeRequestInput) => {
    const seen = new Set<string>();
    for (let round = 0; round < 10; round++) seen.add(String(await getInputs(more)));
    return seen;
  };
  const largest = { coin_selection_strategy: "STRATEGY_LARGEST" } as const;
  assert.deepEqual(await drawn(largest), new Set([large.txid]));
  assert.deepEqual(await drawn({}), new Set([small.txid, large.txid]));
  assert.deepEqual(await getInputs({ inputs: [small.outpoint] }), [small.txid]);
  assert.equal((await getInputs({ inputs: [small.outpoint, large.outpoint] })).length, 2);
  assertHas(await node.call(ln.EstimateFee, request), { sat_per_vbyte: "1" });
  assertHas(await node.call(kit.EstimateFee, { conf_target: 1 }), { sat_per_kw: "253" });
  await node.assertRejects(kit.EstimateFee, {}, [[{}, "must be greater than 0"]]);

  const outpoints = [small.outpoint, large.outpoint];
  const { txid } = await node.call(ln.SendCoins, { ...toForeign, outpoints });
  assert.equal((await shown(node, txid)).previous_outpoints.length, 2);
});

test("outputs may carry data, and a transaction gets a label once unless it is overwritten", async () => {
  const node = await lab.start();
  const coin = await lab.fund(node, 100_000);
  const outputs = [{ value: 0, pk_script: hex("6a0100") }];
  const { raw_tx } = await node.call(kit.SendOutputs, { outputs, sat_per_kw: 253, label: "data" });
  const { txid } = lab.ledger.read(raw_tx);
  const { output_details, dest_addresses } = await shown(node, txid);
  assertHas(
    output_details.find(({ amount }) => amount === "0"),
    { output_type: "SCRIPT_TYPE_NULLDATA", address: "", is_our_address: false },
  );
  assert.equal(dest_addresses.length, 1);
  await node.assertRejects(kit.LabelTransaction, { txid: reversed(txid), label: "new" }, [
    [{ label: "" }, "with empty label"],
    [{ txid: bytes(32) }, "not known to wallet"],
    [{}, "already labelled"],
  ]);
  await node.call(kit.LabelTransaction, { txid: reversed(txid), label: "new", overwrite: true });
  await node.call(kit.LabelTransaction, { txid: reversed(coin.txid), label: "first" });
  assertHas((await node.call(ln.GetTransactions)).transactions, [
    { label: "new" },
    { label: "first" },
  ]);
  const many = await node.call(ln.SendMany, {
    AddrToAmount: { [foreignAddress]: 1000, [coin.address]: 2000 },
    spend_unconfirmed: true,
  });
  assert.equal((await shown(node, many.txid)).output_details.length, 3);
});

test("a lease holds a coin for its owner until it expires or is released", async () => {
  const node = await lab.start();
  const { outpoint, script, txid } = await lab.fund(node, 100_000);
  const id = Buffer.concat([bytes(31, 0), bytes(1)]);
  const lndsOwn = hex("ede19a92ed321a4705f8a1cccc1d4f6182545d4bb4fae08bd5937831b7e38f98");
  const unknown = { ...outpoint, output_index: 9 };
  const lease = await node.call(kit.LeaseOutput, { id, outpoint });
  assert.equal(+lease.expiration, lab.nowUnix() + 600);
  await node.assertRejects(kit.LeaseOutput, { id, outpoint }, [
    [{ id: bytes(31) }, "id must be 32 random bytes"],
    [{ id: bytes(32, 0) }, "id must be 32 random bytes"],
    [{ id: lndsOwn }, "reserved id cannot be used"],
    [{ outpoint: undefined }, "empty outpoint provided"],
    [{ outpoint: unknown }, "unknown output"],
    [{ id: bytes(32) }, "output already locked"],
  ]);
  await node.assertRejects(kit.ReleaseOutput, { id, outpoint }, [
    [{ id: bytes(31) }, "id must be 32 random bytes"],
    [{ outpoint: unknown }, "unknown output"],
    [{ id: bytes(32) }, "output unlock not alowed"],
  ]);
  const leases = async () => (await node.call(kit.ListLeases)).locked_utxos;
  assertHas(await leases(), [
    {
      id,
      ...lease,
      value: "100000",
      pk_script: hex(script),
      outpoint: { txid_bytes: reversed(txid) },
    },
  ]);
  assertHas(await node.call(ln.WalletBalance), { total_balance: "0", locked_balance: "100000" });
  await node.call(kit.ReleaseOutput, { id, outpoint });
  assert.deepEqual(await leases(), []);
  await node.call(kit.LeaseOutput, { id, outpoint, expiration_seconds: 5 });
  await lab.clock.advance(4999);
  assert.equal((await leases()).length, 1);
  await lab.clock.advance(2);
  assert.deepEqual(await leases(), []);
  await lab.clock.advance(999);
});

test("a PSBT is funded with the requested change and lock, and published only when it is signed", async () => {
  const node = await lab.start();
  const { outpoint } = await lab.fund(node, 100_000);
  const request = { raw: { outputs: { [foreignAddress]: 10_000 } }, sat_per_vbyte: 2 };
  await node.assertRejects(kit.FundPsbt, request, [
    [{ sat_per_vbyte: undefined }, "fee definition missing"],
    [{ custom_lock_id: bytes(1) }, "custom lock ID must be exactly 32 bytes"],
    [{ account: "x" }, "account name 'x' not found"],
    [{ raw: undefined }, "transaction template missing"],
    [{ raw: {} }, "psbt packet has no outputs"],
    [{ raw: { inputs: [{ ...outpoint, output_index: 9 }] } }, "input 0 not found"],
    [
      { raw: { outputs: { [foreignAddress]: 200_000 } } },
      "wallet couldn't fund PSBT: insufficient funds available",
    ],
    [{ raw: { inputs: [outpoint], outputs: { [foreignAddress]: 200_000 } } }, "PSBT: insufficient"],
    [{ raw: undefined, psbt: bytes(0) }, "could not parse PSBT: EOF"],
    [{ raw: undefined, psbt: bytes(9) }, "incorrect magic bytes"],
    [{ raw: undefined, psbt: hex("70736274ff01") }, "Invalid PSBT serialization format"],
  ]);
  const fund = async (more: lnd.walletrpc.FundPsbtRequestInput, changeBytes: number) => {
    const funded = await node.call(kit.FundPsbt, {
      ...request,
      ...more,
      custom_lock_id: bytes(32),
    });
    const parts = lab.ledger.psbt.read(funded.funded_psbt);
    assert.equal(parts.outputs[funded.change_output_index]?.script.length, 2 * changeBytes);
    await node.assertRejects(kit.FundPsbt, request, [[{}, "insufficient funds"]]);
    await node.call(kit.ReleaseOutput, { id: bytes(32), outpoint });
    const signed = await node.call(kit.FinalizePsbt, funded);
    return { ...funded, ...signed, unsigned: parts.unsigned };
  };
  const first = await fund({ lock_expiration_seconds: 7 }, 22);
  const second = await fund({ change_type: "CHANGE_ADDRESS_TYPE_P2TR" }, 34);
  assertHas(first.locked_utxos, [{ expiration: String(lab.nowUnix() + 7) }]);
  await node.assertRejects(kit.FinalizePsbt, first, [
    [{ funded_psbt: first.signed_psbt }, "already fully signed"],
    [{ funded_psbt: hex("70736274ff01") }, "error parsing PSBT: Invalid PSBT serialization format"],
    [{ account: "x" }, "account name 'x' not found"],
  ]);
  await node.call(kit.PublishTransaction, { tx_hex: first.raw_final_tx, label: "mine" });
  assert.equal((await shown(node, lab.ledger.read(first.raw_final_tx).txid)).label, "mine");
  await node.assertRejects(kit.PublishTransaction, {}, [
    [{}, "must provide a transaction"],
    [{ tx_hex: bytes(1) }, "unexpected EOF"],
    [{ tx_hex: second.unsigned }, "failed to validate input"],
    [{ tx_hex: second.raw_final_tx }, "insufficient fee"],
  ]);
  // The coin is no longer the wallet's, but the PSBT has the path of its key.
  assertHas(await node.call(kit.SignPsbt, second), { signed_inputs: [0] });
});

test("coin_select needs outputs, a place for change, locked inputs and a bearable fee", async () => {
  const node = await lab.start();
  const { txid, outpoint } = await lab.fund(node, 100_000);
  const output = { script: toScript(foreignAddress), amount: 10_000n };
  const makePsbt = (inputs: { txid: string; index: number }[], outputs = [output]) =>
    lab.ledger.psbt.create({ inputs, outputs });
  const [psbt, own] = [makePsbt([]), { txid, index: outpoint.output_index }];
  const foreign = makePsbt([{ txid, index: 9 }]);
  await node.assertRejects(kit.FundPsbt, { coin_select: { psbt, add: true }, sat_per_vbyte: 2 }, [
    [{ coin_select: { psbt: makePsbt([own], []), add: true } }, "no outputs specified"],
    [{ coin_select: { psbt } }, "unknown change output type"],
    [{ coin_select: { psbt, existing_output_index: 1 } }, "index out of range: 1"],
    [{ coin_select: { psbt: makePsbt([own]), add: true } }, "is not locked"],
    [{ coin_select: { psbt: foreign, add: true } }, "error estimating input weight"],
    [{ max_fee_ratio: 5.01 }, "between 0.00 and 5.00, got 5.01"],
    [{ max_fee_ratio: -1 }, "between 0.00 and 5.00, got -1.00"],
    [{ max_fee_ratio: 0.001 }, "exceeds max fee (0.00000099 BTC)"],
    [{ sat_per_vbyte: 200 }, "with max fee ratio of 0.20"],
  ]);
  await node.assertRejects(kit.SignPsbt, {}, [
    [{ funded_psbt: foreign }, "input (index=0) doesn't"],
    [{ funded_psbt: hex("70736274ff01") }, "error parsing PSBT: Invalid PSBT serialization format"],
  ]);
  const coin_select = { psbt, existing_output_index: 0 };
  const funded = await node.call(kit.FundPsbt, { coin_select, sat_per_vbyte: 2, max_fee_ratio: 1 });
  // Everything but the fee for 110 vbytes goes to the existing output.
  assertHas(lab.ledger.psbt.read(funded.funded_psbt).outputs, [{ amount: 99_781n }]);
  assertHas(await node.call(kit.SignPsbt, funded), { signed_inputs: [0] });
});

test("the reserve is 10,000 satoshis for each public channel, up to ten of them", async () => {
  const older = "--sim.version=0.21.8";
  const [node, peer] = [await lab.start(older), await lab.start(older)];
  const reserve = async (additional_public_channels: number) =>
    +(await node.call(kit.RequiredReserve, { additional_public_channels })).required_reserve;
  await lab.open(node, peer, { private: true });
  await lab.open(node, peer, { commitment_type: "STATIC_REMOTE_KEY" });
  assert.equal(await reserve(0), 0);
  await lab.open(node, peer);
  assert.deepEqual(await Promise.all([0, 8, 10].map(reserve)), [10_000, 90_000, 100_000]);
  const total = +(await node.call(ln.WalletBalance)).total_balance;
  await node.assertRejects(ln.SendCoins, toForeign, [
    [{ amount: total - 9000 }, "reserved wallet balance invalidated"],
  ]);
  await node.assertRejects(kit.SendOutputs, {}, [
    [{ outputs: [{ value: total - 9999, pk_script: foreignScript }] }, "insufficient reserves"],
  ]);
});
