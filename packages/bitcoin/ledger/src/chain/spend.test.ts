import assert from "node:assert/strict";
import { test } from "node:test";
import { schnorr, secp256k1 } from "@noble/curves/secp256k1.js";
import { Transaction as Builder, p2pkh, p2sh, p2tr, p2wpkh, RawTx } from "@scure/btc-signer";
import { namedScript, unsigned } from "../testing/test-network.ts";
import { bytesToHex, hexToBytes } from "./bytes.ts";
import { createPsbt, finalizePsbt, fundPsbt, readPsbt, signPsbt } from "./psbt.ts";
import { sighasherOf } from "./sighash.ts";
import { type CoinLock, type OwnCoin, type SpendOrder, selectCoins, spend } from "./spend.ts";
import { findUnsignedInput, type Outpoint, pointText, type Transaction } from "./transaction.ts";

const secret = new Uint8Array(32).fill(1);
const publicKey = secp256k1.getPublicKey(secret);
const scripts = {
  witness: p2wpkh(publicKey).script,
  nested: p2sh(p2wpkh(publicKey)).script,
  taproot: p2tr(publicKey.subarray(1)).script,
};
const locks = ["witness", "nested", "taproot"] as const;
const [payee, change] = [namedScript("payee"), namedScript("change")];
const path = [84, 0, 7];
/** A push that lacks its bytes: valid in an output, but not a script that can be parsed. */
const brokenScript = "4c";

function coinOf(
  amount: bigint,
  lock: Exclude<CoinLock, "legacy"> = "witness",
  more?: Partial<OwnCoin>,
): OwnCoin {
  const txid = amount.toString(16).padStart(64, "0");
  const script = bytesToHex(scripts[lock]);
  const key = { lock, publicKey, path, privateKey: () => secret };
  return { txid, index: 1, amount, script, height: 1, ...key, ...more };
}

function orderOf(coins: readonly OwnCoin[], amount: bigint, more?: Partial<SpendOrder>) {
  return { coins, outputs: [{ amount, script: payee }], satPerVbyte: 1n, change, ...more };
}

const amountsOf = (all: readonly { readonly amount: bigint }[]) => all.map(({ amount }) => amount);
const among = (coins: readonly OwnCoin[]) => (point: Outpoint) =>
  coins.find((coin) => pointText(coin) === pointText(point));
const oneOfEach = locks.map((lock, at) => coinOf(30_000n - BigInt(at), lock));

/** Checks each input's signature, as BIP 143 and BIP 341 define it. */
function assertSigned({ raw }: Transaction, coins: readonly OwnCoin[]): void {
  const { inputs, witnesses } = RawTx.decode(raw);
  const hasher = sighasherOf(raw);
  assert.equal(inputs.length, coins.length);
  for (const [at, { lock, amount }] of coins.entries()) {
    const [signature = assert.fail()] = witnesses?.[at] ?? [];
    const redeem = lock === "nested" ? `16${bytesToHex(scripts.witness)}` : "";
    assert.equal(bytesToHex(inputs[at]?.finalScriptSig ?? assert.fail()), redeem);
    if (lock === "taproot") {
      const spent = coins.map(({ script }) => hexToBytes(script));
      const digest = hasher.preimageWitnessV1(at, spent, 0, amountsOf(coins));
      assert.ok(schnorr.verify(signature, digest, scripts.taproot.subarray(2)));
    } else {
      const digest = hasher.preimageWitnessV0(at, p2pkh(publicKey).script, 1, amount);
      const format = { prehash: false, format: "der" } as const;
      assert.ok(secp256k1.verify(signature.slice(0, -1), digest, publicKey, format));
    }
  }
}

test("each of lnd's three estimators sizes a transaction as the real one does", () => {
  for (const [lock, estimator, weight] of [
    ["witness", "wallet", 564n],
    ["witness", "funding", 563n],
    ["nested", "wallet", 656n],
    ["nested", "sweep", 703n],
    ["taproot", "wallet", 524n],
    ["taproot", "funding", 520n],
    ["taproot", "sweep", 521n],
  ] as const) {
    const coins = [coinOf(50_000n, lock)];
    for (const inputs of [{ coins }, { given: coins }]) {
      const { fee } = selectCoins(orderOf([], 1000n, { ...inputs, estimator, satPerKw: 1000n }));
      assert.equal(fee, weight, `${lock}, ${estimator}`);
    }
  }
});

test("a rate per kiloweight replaces the rate per vbyte", () => {
  assert.equal(selectCoins(orderOf([coinOf(9000n)], 1000n, { satPerKw: 375n })).fee, 211n);
});

test("the largest coins are taken first, unless their order is given, until they cover the fee", () => {
  const coins = [2000n, 9000n, 5000n].map((amount) => coinOf(amount));
  const taken = (amount: bigint, more?: Partial<SpendOrder>) =>
    amountsOf(selectCoins(orderOf(coins, amount, more)).coins);
  assert.deepEqual(taken(9000n - 141n), [9000n]);
  assert.deepEqual(taken(9000n - 140n), [9000n, 5000n]);
  assert.deepEqual(taken(3000n, { isOrdered: true }), [2000n, 9000n]);
  assert.deepEqual(taken(3000n, { given: [coinOf(4000n)] }), []);
  assert.deepEqual(taken(1n, { isAll: true }), [9000n, 5000n, 2000n]);
});

test("change that is dust goes to the miner, unless an output is there to take it", () => {
  const select = (left: bigint, changeIndex?: number) => {
    const selection = selectCoins(orderOf([coinOf(1141n + left)], 1000n, { changeIndex }));
    return [amountsOf(selection.outputs), selection.changeIndex, selection.fee];
  };
  assert.deepEqual(select(294n), [[1000n, 294n], 1, 141n]);
  assert.deepEqual(select(293n), [[1000n], -1, 434n]);
  assert.deepEqual(select(-30n, 0), [[1001n], 0, 110n]);
  assert.deepEqual(select(-31n, 0), [[1000n], 0, 110n]);
  const outputs = [1n, 2n].map((amount) => ({ amount, script: payee }));
  assert.deepEqual(selectCoins(orderOf([coinOf(1143n)], 0n, { outputs, changeIndex: 0 })).outputs, [
    { amount: 1000n, script: payee },
    { amount: 2n, script: payee },
  ]);
});

test("coins that do not cover the outputs and the fee are refused with both sums", () => {
  for (const [order, present, wanted] of [
    [orderOf([coinOf(1000n)], 1000n), 1000, 1141],
    [orderOf([coinOf(400n)], 0n, { outputs: [], isAll: true }), 400, 110],
    [orderOf([], 0n, { satPerVbyte: 0n }), 0, 0],
  ] as const) {
    const message = `the coins are worth ${present} satoshis, and ${wanted} are needed`;
    assert.throws(() => selectCoins(order), { reason: "insufficientFunds", message });
  }
});

test("coins of all three address types are signed, whatever script they pay to", () => {
  const outputs = [{ amount: 80_000n, script: brokenScript }];
  const transaction = spend(orderOf(oneOfEach, 0n, { outputs }));
  assertSigned(transaction, oneOfEach);
  assert.deepEqual(transaction.outputs[0], outputs[0]);
  const bare = RawTx.encode({ ...RawTx.decode(transaction.raw), segwitFlag: false, witnesses: [] });
  const witnessBytes = transaction.raw.length - bare.length;
  assert.equal(transaction.weight, 4 * bare.length + witnessBytes);
});

test("an input counts as signed when it has a witness or a signature script", () => {
  const transaction = unsigned(oneOfEach, [{ amount: 1n, script: payee }]);
  const decoded = RawTx.decode(transaction.raw);
  const push = Uint8Array.of(0x51);
  const inputs = decoded.inputs.map((one, at) =>
    at === 1 ? { ...one, finalScriptSig: push } : one,
  );
  const withLast = (last: Uint8Array[]) => ({
    ...transaction,
    raw: RawTx.encode({ ...decoded, inputs, segwitFlag: true, witnesses: [[push], [], last] }),
  });
  assert.deepEqual(
    [transaction, withLast([]), withLast([push])].map(findUnsignedInput),
    [0, 2, -1],
  );
});

test("a transaction of a version that is not standard can be hashed for signing", () => {
  const decoded = RawTx.decode(unsigned(oneOfEach, [{ amount: 1n, script: "51" }]).raw);
  assert.equal(sighasherOf(RawTx.encode({ ...decoded, version: 77 })).inputsLength, 3);
});

test("a PSBT is extended, and reads back as it was written", () => {
  const inputs = [0, 5].map((index) => ({ txid: "ab".repeat(32), index }));
  const outputs = [payee, brokenScript].map((script) => ({ amount: 9n, script }));
  const base = createPsbt({ inputs: inputs.slice(0, 1), outputs: outputs.slice(0, 1) });
  assert.deepEqual(
    readPsbt(createPsbt({ inputs: inputs.slice(1), outputs: outputs.slice(1) }, base)),
    {
      inputs,
      outputs,
      spent: [undefined, undefined],
      isFinal: false,
      unsigned: unsigned(inputs, outputs).raw,
    },
  );
  assert.equal(readPsbt(createPsbt({ inputs: [], outputs })).isFinal, false);
  assert.throws(() => createPsbt({ inputs, outputs }, Uint8Array.of(1)));
});

test("a funded PSBT describes its coins, so that a signer needs only their paths", () => {
  const { psbt, coins, changeIndex } = fundPsbt(orderOf(oneOfEach, 80_000n));
  assert.deepEqual([coins, changeIndex], [oneOfEach, 1]);
  assert.deepEqual(
    readPsbt(psbt).spent,
    coins.map(({ amount, script }) => ({ amount, script })),
  );
  const [witness, , taproot] = [0, 1, 2].map((at) => Builder.fromPSBT(psbt).getInput(at));
  const der = { fingerprint: 0, path };
  assert.deepEqual([witness?.sighashType, witness?.bip32Derivation], [1, [[publicKey, der]]]);
  assert.deepEqual(taproot?.tapBip32Derivation, [[publicKey.subarray(1), { hashes: [], der }]]);
  assert.deepEqual(signPsbt(psbt, among([])).signed, []);
  const byPath = signPsbt(psbt, among([]), (asked, key) => {
    assert.deepEqual([asked, key], [path, publicKey]);
    return secret;
  });
  assert.deepEqual(byPath.signed, [0, 1, 2]);
  assertSigned(finalizePsbt(byPath.psbt).transaction, coins);
});

test("a taproot input that names only its path is signed with the key of that path", () => {
  const coin = coinOf(9000n, "taproot");
  const builder = Builder.fromPSBT(fundPsbt(orderOf([coin], 1000n)).psbt);
  const { tapInternalKey: _key, ...input } = builder.getInput(0);
  const bare = new Builder();
  bare.addInput(input);
  bare.addOutput(builder.getOutput(0));
  const { psbt } = signPsbt(bare.toPSBT(0), among([]), () => secret);
  assertSigned(finalizePsbt(psbt).transaction, [coin]);
});

test("two wallets sign a PSBT in turn, and it is final only after both", () => {
  const coins = oneOfEach.slice(0, 2);
  const bare = createPsbt({ inputs: coins, outputs: [{ amount: 1000n, script: payee }] });
  const first = signPsbt(bare, among(coins.slice(1)));
  assert.throws(() => finalizePsbt(first.psbt));
  const second = signPsbt(first.psbt, among(coins.slice(0, 1)));
  assert.deepEqual([first.signed, second.signed], [[1], [0]]);
  const { psbt, transaction } = finalizePsbt(second.psbt);
  assertSigned(transaction, coins);
  assert.deepEqual([readPsbt(second.psbt).isFinal, readPsbt(psbt).isFinal], [false, true]);
  assert.deepEqual(signPsbt(psbt, among(coins)).signed, [], "final inputs are left alone");
  assert.deepEqual(finalizePsbt(psbt).transaction, transaction);
});

test("funding keeps a template's version, lock time, inputs and output fields", () => {
  const parent = unsigned(oneOfEach, [coinOf(1n), coinOf(5000n)]);
  const given = coinOf(5000n, "witness", { txid: parent.txid });
  const base = new Builder({ version: 77, lockTime: 500, allowUnknownVersion: true });
  base.addInput({ txid: given.txid, index: given.index, sequence: 9 });
  base.addOutput({ amount: 8000n, script: scripts.nested, redeemScript: scripts.witness });
  const coins = [given, coinOf(6000n)];
  const { outputs } = readPsbt(base.toPSBT(0));
  const { psbt } = fundPsbt(orderOf(coins, 0n, { outputs }), {
    psbt: base.toPSBT(0),
    isSorted: false,
    coinOf: among(coins),
    rawOf: (txid) => (txid === parent.txid ? parent.raw : undefined),
  });
  const funded = Builder.fromPSBT(psbt, { allowUnknownVersion: true });
  assert.deepEqual([funded.version, funded.lockTime, funded.getInput(0).sequence], [77, 500, 9]);
  assert.deepEqual(readPsbt(psbt).inputs.map(pointText), coins.map(pointText));
  assert.deepEqual(funded.getOutput(0).redeemScript, scripts.witness);
  assert.equal(funded.getInput(0).nonWitnessUtxo?.outputs.length, 2);
});

test("what an input spends is read from its whole parent, when it has only that", () => {
  const parent = unsigned(oneOfEach, [coinOf(1n), coinOf(5000n)]);
  const base = new Builder();
  base.addInput({ txid: parent.txid, index: 1, nonWitnessUtxo: parent.raw });
  assert.deepEqual(readPsbt(base.toPSBT(0)).spent, parent.outputs.slice(1));
});

test("BIP 69 sorts inputs by txid and index, and outputs by amount and script", () => {
  const coins = (["bb0", "aa2", "aa1"] as const).map((name) =>
    coinOf(3000n, "witness", { txid: name.slice(0, 2).repeat(32), index: Number(name[2]) }),
  );
  const outputs = [
    { amount: 3000n, script: namedScript("b") },
    { amount: 3000n, script: namedScript("a") },
    { amount: 500n, script: namedScript("z") },
  ];
  const { psbt, changeIndex } = fundPsbt(orderOf(coins, 0n, { outputs, satPerVbyte: 0n }), {
    psbt: createPsbt({ inputs: [], outputs }),
    isSorted: true,
    coinOf: among(coins),
    rawOf: () => undefined,
  });
  const sorted = readPsbt(psbt);
  assert.deepEqual(sorted.inputs.map(pointText), coins.toReversed().map(pointText));
  assert.deepEqual(
    sorted.outputs,
    outputs.toReversed().toSpliced(1, 0, { amount: 2500n, script: change }),
  );
  assert.equal(changeIndex, 1);
});
