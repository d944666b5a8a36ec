import assert from "node:assert/strict";
import { test } from "node:test";
import * as lnd from "@leaderlab/proto/lnd";
import {
  assertRejected,
  assertSends,
  assertShowsHelp,
  reply,
  runScripted,
} from "../testing/scripted-node.ts";

const { methods } = lnd.lightning;
const { BumpFee, FundPsbt, FinalizePsbt } = lnd.walletKit.methods;
const txid = "ab".repeat(32);
const coin = { txid_str: txid, output_index: 2 };
const bytes = (hex: string) => Buffer.from(hex, "hex");

test("sendcoins takes the address and the amount as flags or as arguments", async () => {
  const request = { addr: "bc1", amount: 5, min_confs: 1 };
  for (const given of ["bc1 5", "--addr bc1 5", "--amt 5 bc1", "--addr=bc1 --amt=5"]) {
    await assertSends(`sendcoins ${given}`, methods.SendCoins, request);
  }
  await assertSends(
    `sendcoins bc1 --sweepall --utxo ${txid}:2 --min_confs 0 --sat_per_vbyte 3 --label rent`,
    methods.SendCoins,
    {
      addr: "bc1",
      send_all: true,
      outpoints: [coin],
      spend_unconfirmed: true,
      sat_per_vbyte: 3,
      label: "rent",
    },
  );
  await assertRejected({
    sendcoins: "Address argument missing",
    "sendcoins bc1": "Amount argument missing",
    "sendcoins bc1 5 --sweepall":
      "amount cannot be set if attempting to sweep all coins out of the wallet",
    "sendcoins bc1 5 --utxo ab":
      "unable to decode utxos: outpoint should be of the form txid:index",
    "sendcoins bc1 5 --utxo ab:1:2":
      "unable to decode utxos: outpoint should be of the form txid:index",
    [`sendcoins bc1 5 --utxo ${txid}:0x1`]:
      'unable to decode utxos: invalid output index: strconv.Atoi: parsing "0x1": invalid syntax',
    [`sendcoins bc1 5 --utxo ${txid}:18446744073709551616`]:
      'unable to decode utxos: invalid output index: strconv.Atoi: parsing "18446744073709551616": value out of range',
    "sendcoins bc1 5 --coin_selection_strategy oldest": "unknown coin selection strategy oldest",
  });
});

test("sendmany and estimatefee take whole satoshis by address, as a JSON object", async () => {
  const AddrToAmount = { a: 1, b: 2 };
  await assertSends('sendmany {"a":1,"b":2} --coin_selection_strategy random', methods.SendMany, {
    AddrToAmount,
    min_confs: 1,
    coin_selection_strategy: "STRATEGY_RANDOM",
  });
  await assertSends(
    `estimatefee {"a":1,"b":2} --conf_target 3 --utxo ${txid}:2`,
    methods.EstimateFee,
    {
      AddrToAmount,
      target_conf: 3,
      inputs: [coin],
    },
  );
  for (const json of ["{", "[1]", "7", "null", '{"a":1.5}', '{"a":"1"}']) {
    await assertRejected({ [`sendmany ${json}`]: 'expected JSON such as {"ADDRESS":50000}' });
  }
});

test("listunspent asks for a range of confirmations, and prints address types as numbers", async () => {
  for (const given of ["2 7", "--min_confs 2 --max_confs 7", "--min_confs 2 7"]) {
    await assertSends(`listunspent ${given}`, methods.ListUnspent, { min_confs: 2, max_confs: 7 });
  }
  await assertSends("listunspent", methods.ListUnspent, { max_confs: 2 ** 31 - 1 });
  await assertSends("listunspent 3", methods.ListUnspent, { min_confs: 3, max_confs: 2 ** 31 - 1 });
  await assertSends("listunspent --unconfirmed_only", methods.ListUnspent, {});
  assert.match((await runScripted("listunspent --unconfirmed_only 1")).stdout, /USAGE/);
  const types = [
    ["WITNESS_PUBKEY_HASH", 0],
    ["NESTED_PUBKEY_HASH", 1],
    ["TAPROOT_PUBKEY", 4],
  ] as const;
  const utxo = { address: "bc1", amount_sat: 9, pk_script: "51", confirmations: 3 };
  const utxos = types.map(([address_type]) => ({ ...utxo, address_type, outpoint: coin }));
  const { stdout } = await runScripted("listunspent", {
    replies: [reply(methods.ListUnspent, { utxos })],
  });
  const shown = types.map(([, address_type]) => ({ ...utxo, address_type, outpoint: `${txid}:2` }));
  assert.deepEqual(JSON.parse(stdout), { utxos: shown });
  assert.match(stdout, /^\{\n {4}"utxos": \[\n {8}\{\n/);
});

test("listchaintxns includes unconfirmed transactions unless it has an end", async () => {
  await assertSends("listchaintxns", methods.GetTransactions, { end_height: -1 });
  await assertSends(
    "listchaintxns --start_height 1 --end_height 2 --index_offset 3 --max_transactions 4",
    methods.GetTransactions,
    { start_height: 1, end_height: 2, index_offset: 3, max_transactions: 4 },
  );
});

test("wallet bumpfee names an output and its new fee", async () => {
  await assertSends(`wallet bumpfee ${txid}:2 --force --budget 9 --deadline_delta 4`, BumpFee, {
    outpoint: coin,
    immediate: true,
    budget: 9,
    deadline_delta: 4,
  });
  await assertShowsHelp("wallet bumpfee", "wallet psbt fund", "wallet psbt finalize");
});

test("wallet psbt fund takes a template or outputs, and by default aims at six blocks", async () => {
  await assertSends(`wallet psbt fund --outputs {"a":1} --inputs ["${txid}:2"]`, FundPsbt, {
    raw: { inputs: [coin], outputs: { a: 1 } },
    target_conf: 6,
    min_confs: 1,
    max_fee_ratio: 0.2,
  });
  const template = { psbt: bytes("01"), min_confs: 1, max_fee_ratio: 0.2 };
  const fund = "wallet psbt fund --template_psbt AQ==";
  await assertSends(`${fund} --conf_target 1`, FundPsbt, { ...template, target_conf: 1 });
  await assertSends(`${fund} --sat_per_vbyte 2`, FundPsbt, { ...template, sat_per_vbyte: 2 });
  await assertRejected({
    [`${fund} --conf_target 1 --sat_per_vbyte 2`]:
      "only one of conf_target, sat_per_vbyte, or sat_per_kw can be set at the same time",
    "wallet psbt fund --inputs [1]": 'expected JSON such as ["TXID:0"]',
  });
  const lock = { id: bytes("0a"), outpoint: coin, expiration: 7, pk_script: bytes("03"), value: 9 };
  const funded = { funded_psbt: bytes("02"), change_output_index: -1, locked_utxos: [lock] };
  const { stdout } = await runScripted(fund, { replies: [reply(FundPsbt, funded)] });
  assert.deepEqual(JSON.parse(stdout), {
    psbt: "Ag==",
    change_output_index: -1,
    locks: [{ id: "0a", outpoint: `${txid}:2`, expiration: 7, pk_script: "Aw==", value: 9 }],
  });
});

test("wallet psbt finalize prints the signed PSBT and its transaction", async () => {
  for (const given of ["AQ==", "--funded_psbt AQ=="]) {
    await assertSends(`wallet psbt finalize ${given}`, FinalizePsbt, { funded_psbt: bytes("01") });
  }
  const replies = [reply(FinalizePsbt, { signed_psbt: bytes("02"), raw_final_tx: bytes("ff") })];
  const { stdout } = await runScripted("wallet psbt finalize AQ==", { replies });
  assert.deepEqual(JSON.parse(stdout), { psbt: "Ag==", final_tx: "ff" });
});

test("newaddress takes one type and at most one flag", async () => {
  await assertSends("newaddress p2tr", methods.NewAddress, { type: "TAPROOT_PUBKEY" });
  await assertSends("newaddress np2wkh --unused", methods.NewAddress, {
    type: "UNUSED_NESTED_PUBKEY_HASH",
  });
  await assertShowsHelp(
    "newaddress",
    "newaddress p2tr p2tr",
    "newaddress p2tr --unused --account a",
  );
});

test("a message and its signature are flags or arguments", async () => {
  const msg = Buffer.from("hi");
  await assertSends("signmessage hi", methods.SignMessage, { msg });
  await assertSends("signmessage --msg hi", methods.SignMessage, { msg });
  for (const given of ["hi s", "--msg hi s", "--sig s hi"]) {
    await assertSends(`verifymessage ${given}`, methods.VerifyMessage, { msg, signature: "s" });
  }
});
