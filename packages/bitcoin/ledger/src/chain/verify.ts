import { schnorr } from "@noble/curves/secp256k1.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { RawTx, RawWitness } from "@scure/btc-signer";
import { tapLeafHash } from "@scure/btc-signer/payment.js";
import { compareBytes, taprootTweakPubkey } from "@scure/btc-signer/utils.js";
import { bytesToHex, hexToBytes } from "./bytes.ts";
import { runScript, type ScriptRun } from "./script/interpreter.ts";
import { isPushOnly } from "./script/parse-script.ts";
import { ensure, ScriptError } from "./script/script-error.ts";
import { attempt, checkSchnorr, type InputContext } from "./script/signatures.ts";
import { isTrue } from "./script/stack.ts";
import { classifyScript, readWitnessProgram, type WitnessProgram } from "./script-types.ts";
import { sighasherOf } from "./sighash.ts";
import type { Transaction, TxOutput } from "./transaction.ts";

/** The first input of a transaction whose script fails or cannot be verified. */
export interface InputFailure {
  readonly index: number;
  readonly error: ScriptError;
}

type Witness = readonly Uint8Array[];

const tapscriptVersion = 0xc0;
const annexTag = 0x50;
const maxControlBlockSize = 33 + 128 * 32;
/** The witness bytes that pay for one signature in a tapscript (BIP 342). */
const bytesPerSignature = 50;

/**
 * Runs the scripts of a transaction's inputs against the outputs that they spend, yielding after
 * each one.
 */
export function* findInputFailure(
  { raw }: Transaction,
  spent: readonly TxOutput[],
): Generator<undefined, InputFailure | undefined> {
  const { inputs, witnesses, version, lockTime } = RawTx.decode(raw);
  const sighasher = sighasherOf(raw);
  for (const [index, { finalScriptSig, sequence }] of inputs.entries()) {
    const input = { sighasher, index, spent, version: version >>> 0, lockTime, sequence };
    try {
      verifyInput(input, finalScriptSig, witnesses?.[index] ?? []);
    } catch (error) {
      if (error instanceof ScriptError) return { index, error };
      throw error;
    }
    yield;
  }
  return undefined;
}

/** Like `findInputFailure`, but returns only the index of the input, or -1. */
export function* verifyInputs(
  transaction: Transaction,
  spent: readonly TxOutput[],
): Generator<undefined, number> {
  return (yield* findInputFailure(transaction, spent))?.index ?? -1;
}

/** Mirrors: Bitcoin Core VerifyScript. */
function verifyInput(input: InputContext, scriptSig: Uint8Array, witness: Witness): void {
  const run = (script: Uint8Array, items: Witness) => {
    const stack = runScript({ script, rules: "legacy" }, items, input);
    ensure(isTrue(stack.at(-1) ?? new Uint8Array()), "evalFalse");
    return stack;
  };
  const script = input.spent[input.index]?.script ?? "";
  ensure(isPushOnly(scriptSig), "pushOnly");
  const items = runScript({ script: scriptSig, rules: "legacy" }, [], input);
  let stack = run(hexToBytes(script), items);
  let program = readWitnessProgram(script);
  if (program) ensure(scriptSig.length === 0, "witnessMalleated");
  const isNested = classifyScript(script) === "scripthash";
  if (isNested) {
    const redeemScript = items.at(-1) as Uint8Array;
    stack = run(redeemScript, items.slice(0, -1));
    program = readWitnessProgram(bytesToHex(redeemScript));
    if (program) ensure(items.length === 1, "witnessMalleatedP2sh");
  }
  if (program === undefined) {
    ensure(stack.length === 1, "cleanStack");
    ensure(witness.length === 0, "witnessUnexpected");
  } else if (program.version === 0) verifyVersion0(input, program, witness);
  else if (classifyScript(script) === "witness_v1_taproot") verifyTaproot(input, program, witness);
  else ensure(classifyScript(script) === "anchor", "upgradableWitness");
}

function verifyVersion0(input: InputContext, { program }: WitnessProgram, witness: Witness): void {
  if (program.length === 40) {
    ensure(witness.length === 2, "witnessMismatch");
    runWitness({ script: hexToBytes(`76a914${program}88ac`), rules: "witness" }, witness, input);
    return;
  }
  ensure(program.length === 64, "witnessLength");
  const script = witness.at(-1);
  ensure(script, "witnessEmpty");
  ensure(bytesToHex(sha256(script)) === program, "witnessMismatch");
  runWitness({ script, rules: "witness" }, witness.slice(0, -1), input);
}

function verifyTaproot(input: InputContext, { program }: WitnessProgram, witness: Witness): void {
  const [last, script] = [witness.at(-1), witness.at(-2)];
  ensure(last, "witnessEmpty");
  if (script === undefined) {
    checkSchnorr(input, last, hexToBytes(program));
    return;
  }
  const [header = 0] = last;
  if (header === annexTag) throw new ScriptError({ unsupported: "witnesses with an annex" });
  const size = last.length;
  ensure(size >= 33 && size % 32 === 1 && size <= maxControlBlockSize, "controlSize");
  let root: Uint8Array = tapLeafHash(script, tapscriptVersion);
  ensure((header & 0xfe) === tapscriptVersion, "upgradableTaproot");
  for (let offset = 33; offset < size; offset += 32) {
    const pair = [root, last.subarray(offset, offset + 32)].sort(compareBytes);
    root = schnorr.utils.taggedHash("TapBranch", ...pair);
  }
  const internalKey = last.subarray(1, 33);
  const [key, parity] = attempt(() => taprootTweakPubkey(internalKey, root), "witnessMismatch");
  ensure(bytesToHex(key) === program && parity === (header & 1), "witnessMismatch");
  const maxSignatures = RawWitness.encode([...witness]).length / bytesPerSignature + 1;
  runWitness({ script, rules: "tapscript", maxSignatures }, witness.slice(0, -2), input);
}

function runWitness(run: ScriptRun, items: Witness, input: InputContext): void {
  const [result, extra] = runScript(run, items, input);
  ensure(result && !extra, "cleanStack");
  ensure(isTrue(result), "evalFalse");
}
