import assert from "node:assert/strict";
import { test } from "node:test";
import { schnorr, secp256k1 } from "@noble/curves/secp256k1.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { p2tr, RawTx, Script, TaprootControlBlock } from "@scure/btc-signer";
import { bytesToHex } from "../bytes.ts";
import { sighasherOf } from "../sighash.ts";
import { buildUnsigned } from "../sign-inputs.ts";
import { readTransaction } from "../transaction.ts";
import { findInputFailure } from "../verify.ts";

type Opcodes = Parameters<typeof Script.encode>[0];
type Sign = (secret: Uint8Array) => Uint8Array;

const [alice, bob, preimage] = [1, 2, 3].map((byte) => new Uint8Array(32).fill(byte)) as [
  Uint8Array,
  Uint8Array,
  Uint8Array,
];
const [empty, one] = [new Uint8Array(), Uint8Array.of(1)];
const amount = 9000n;

/** Spends a P2WSH or taproot output with this script, and returns "valid" or the error. */
function spend(
  kind: "p2wsh" | "taproot",
  opcodes: Opcodes,
  items: (sign: Sign) => readonly Uint8Array[],
  { lockTime = 0, sequence = 0 } = {},
): string {
  const script = Script.encode(opcodes);
  const sibling = { script: Script.encode([2]) };
  const tree = kind === "taproot" && p2tr(undefined, [{ script }, sibling], undefined, true);
  const lock = tree ? tree.script : Script.encode([0, sha256(script)]);
  const spent = [{ amount, script: bytesToHex(lock) }];
  const { raw } = buildUnsigned([{ txid: "ab".repeat(32), index: 0, sequence }], spent, lockTime);
  const sighasher = sighasherOf(raw);
  const sign: Sign = (secret) => {
    if (kind === "taproot")
      return schnorr.sign(sighasher.preimageWitnessV1(0, [lock], 0, [amount], -1, script), secret);
    const digest = sighasher.preimageWitnessV0(0, script, 1, amount);
    return Uint8Array.of(...secp256k1.sign(digest, secret, { prehash: false, format: "der" }), 1);
  };
  const control = tree
    ? [TaprootControlBlock.encode(tree.tapLeafScript?.[0]?.[0] ?? assert.fail())]
    : [];
  const witnesses = [[...items(sign), script, ...control]];
  const signed = RawTx.encode({ ...RawTx.decode(raw), segwitFlag: true, witnesses });
  const error = findInputFailure(readTransaction(signed), spent).next().value?.error;
  return error ? `${error.isUnsupported ? "unsupported: " : ""}${error.message}` : "valid";
}

for (const kind of ["p2wsh", "taproot"] as const) {
  const keyOf = kind === "taproot" ? schnorr.getPublicKey : secp256k1.getPublicKey;

  test(`a ${kind} swap is claimed with the preimage, or refunded after its timeout`, () => {
    const swap: Opcodes = [
      ...(["SHA256", sha256(preimage), "EQUAL", "IF", keyOf(alice)] as const),
      ...(["ELSE", 500, "CHECKLOCKTIMEVERIFY", "DROP", keyOf(bob), "ENDIF", "CHECKSIG"] as const),
    ];
    const claim = (secret: Uint8Array) => spend(kind, swap, (sign) => [sign(secret), preimage]);
    const refund = (options: object) => spend(kind, swap, (sign) => [sign(bob), empty], options);
    assert.equal(claim(alice), "valid");
    assert.match(claim(bob), /^(Signature must be zero|Invalid Schnorr signature$)/);
    assert.equal(refund({ lockTime: 500 }), "valid");
    for (const options of [
      { lockTime: 499 },
      { lockTime: 500_000_000 },
      { lockTime: 500, sequence: 0xffffffff },
    ]) {
      assert.equal(refund(options), "Locktime requirement not satisfied");
    }
  });

  test(`a ${kind} script obeys relative locks and the rules of relay`, () => {
    const delayed = (sequence: number) =>
      spend(kind, [144, "CHECKSEQUENCEVERIFY"], () => [], { sequence });
    assert.equal(delayed(144), "valid");
    for (const sequence of [143, 144 + 2 ** 22, 144 + 2 ** 31])
      assert.match(delayed(sequence), /^Locktime/);
    for (const [opcodes, items, expected] of [
      [[2, 3, "ADD", 7, 1, "ROLL", "SUB", 2, "NUMEQUAL"], [], /^valid/],
      [[1], [one], /^Stack size must be exactly one/],
      [[0], [], /false\/empty top stack element/],
      [["DROP"], [], /^Operation not valid with the current stack size/],
      [["IF", 1, "ENDIF"], [Uint8Array.of(2)], /must be minimal/],
      [["IF", 1], [one], /^Invalid OP_IF construction/],
      [[1, 2, "EQUALVERIFY", 1], [], /OP_EQUALVERIFY/],
      [[1, "CODESEPARATOR"], [], /^unsupported: scripts with OP_CODESEPARATOR/],
    ] as [Opcodes, Uint8Array[], RegExp][]) {
      assert.match(
        spend(kind, opcodes, () => items),
        expected,
      );
    }
  });
}

test("a multisig needs its signatures in the order of its keys", () => {
  const keys = [alice, preimage, bob].map((secret) => secp256k1.getPublicKey(secret));
  const signBy = (dummy: Uint8Array, ...secrets: Uint8Array[]) =>
    spend("p2wsh", [2, ...keys, 3, "CHECKMULTISIG"], (sign) => [dummy, ...secrets.map(sign)]);
  assert.equal(signBy(empty, alice, bob), "valid");
  assert.match(signBy(empty, bob, alice), /^Signature must be zero/);
  assert.match(signBy(empty, bob, bob), /^Signature must be zero/);
  assert.match(signBy(one, alice, bob), /^Dummy CHECKMULTISIG/);
});
