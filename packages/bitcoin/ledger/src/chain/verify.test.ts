import assert from "node:assert/strict";
import { test } from "node:test";
import { secp256k1 } from "@noble/curves/secp256k1.js";
import { p2sh, p2tr, p2wpkh, RawTx } from "@scure/btc-signer";
import { bytesToHex } from "./bytes.ts";
import { buildSigned, buildUnsigned, unlockCoin } from "./sign-inputs.ts";
import { type OwnCoin, spend } from "./spend.ts";
import { readTransaction, type Transaction, type TxOutput } from "./transaction.ts";
import { verifyInputs } from "./verify.ts";

const secret = new Uint8Array(32).fill(7);
const publicKey = secp256k1.getPublicKey(secret);
const payments = {
  witness: p2wpkh(publicKey),
  nested: p2sh(p2wpkh(publicKey)),
  taproot: p2tr(publicKey.subarray(1)),
};

function findInvalid(transaction: Transaction, spent: readonly TxOutput[]): number {
  const steps = verifyInputs(transaction, spent);
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}

for (const lock of ["witness", "nested", "taproot"] as const) {
  test(`a ${lock} input is valid only with a signature over its transaction and its amount`, () => {
    const script = bytesToHex(payments[lock].script);
    const coins = [0, 1].map(
      (index): OwnCoin => ({
        txid: "ab".repeat(32),
        index,
        amount: 9000n,
        script,
        height: 1,
        lock,
        publicKey,
        privateKey: () => secret,
      }),
    );
    const outputs = [{ amount: 15_000n, script }];
    const inputs = coins.map((coin) => ({ ...coin, sequence: 0, unlock: unlockCoin(coin) }));
    for (const signed of [
      spend({ coins, outputs, satPerVbyte: 1n, change: script }),
      buildSigned(inputs, outputs),
    ]) {
      const parts = RawTx.decode(signed.raw);
      const altered = (change: Partial<typeof parts>) =>
        readTransaction(RawTx.encode({ ...parts, ...change }));
      const [witness = []] = parts.witnesses ?? [];
      assert.equal(findInvalid(signed, coins), -1);
      assert.equal(
        findInvalid(
          signed,
          coins.map((coin) => ({ ...coin, amount: 9001n })),
        ),
        0,
      );
      assert.equal(findInvalid(altered({ lockTime: 5 }), coins), 0);
      assert.equal(findInvalid(altered({ witnesses: [witness, witness] }), coins), 1);
      assert.equal(findInvalid(altered({ witnesses: [witness, [Uint8Array.of(1)]] }), coins), 1);
    }
    assert.equal(findInvalid(buildUnsigned(inputs, outputs), coins), 0);
  });
}
