import { schnorr, secp256k1 } from "@noble/curves/secp256k1.js";
import { ripemd160 } from "@noble/hashes/legacy.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { RawTx } from "@scure/btc-signer";
import { bytesToHex, hexToBytes } from "./bytes.ts";
import { type Sighasher, sighasherOf } from "./sighash.ts";
import type { Transaction, TxOutput } from "./transaction.ts";

interface Spend {
  readonly sighasher: Sighasher;
  readonly index: number;
  readonly spent: readonly TxOutput[];
  readonly witness: readonly Uint8Array[];
}

const hash160 = (bytes: Uint8Array) => bytesToHex(ripemd160(sha256(bytes)));

/**
 * Verifies a transaction's inputs against the outputs that they spend, yielding after each one.
 * Returns the index of the first invalid input, or -1.
 *
 * Signatures are verified for P2WPKH, nested P2WPKH and taproot key-path spends. There is no script
 * interpreter, so a P2WSH spend only has to reveal the right script, and other spends always pass.
 */
export function* verifyInputs(
  { raw }: Transaction,
  spent: readonly TxOutput[],
): Generator<undefined, number> {
  const { inputs, witnesses } = RawTx.decode(raw);
  const sighasher = sighasherOf(raw);
  for (const [index, { finalScriptSig }] of inputs.entries()) {
    const spend = { sighasher, index, spent, witness: witnesses?.[index] ?? [] };
    try {
      if (!isValid(spend, spent[index]?.script ?? "", finalScriptSig)) return index;
    } catch {
      // The libraries throw for a malformed key, signature or sighash type.
      return index;
    }
    yield;
  }
  return -1;
}

function isValid(spend: Spend, script: string, scriptSig: Uint8Array): boolean {
  if (/^a914.{40}87$/.test(script) && /^(160014|220020)/.test(bytesToHex(scriptSig))) {
    const redeemScript = scriptSig.subarray(1);
    return (
      hash160(redeemScript) === script.slice(4, -2) &&
      isValid(spend, bytesToHex(redeemScript), new Uint8Array())
    );
  }
  if (script.startsWith("a914") && scriptSig.length === 0) return false;
  if (!/^(0014.{40}|0020.{64}|5120.{64})$/.test(script)) return true;
  const [program, last] = [script.slice(4), spend.witness.at(-1)];
  if (last === undefined || scriptSig.length > 0) return false;
  if (script.startsWith("0014")) return isValidKeyHashSpend(spend, program);
  if (script.startsWith("0020")) return bytesToHex(sha256(last)) === program;
  return spend.witness.length > 1 || isValidKeyPathSpend(spend, last, program);
}

function isValidKeyHashSpend({ sighasher, index, spent, witness }: Spend, hash: string): boolean {
  const [signature, key, extra] = witness;
  if (!signature || !key || extra || hash160(key) !== hash) return false;
  const scriptCode = hexToBytes(`76a914${hash}88ac`);
  const amount = spent[index]?.amount ?? 0n;
  const digest = sighasher.preimageWitnessV0(index, scriptCode, signature.at(-1) ?? 0, amount);
  return secp256k1.verify(signature.slice(0, -1), digest, key, { prehash: false, format: "der" });
}

function isValidKeyPathSpend(spend: Spend, signature: Uint8Array, key: string): boolean {
  const { sighasher, index, spent } = spend;
  if (signature.length > 65 || signature[64] === 0) return false;
  const digest = sighasher.preimageWitnessV1(
    index,
    spent.map(({ script }) => hexToBytes(script)),
    signature[64] ?? 0,
    spent.map(({ amount }) => amount),
  );
  return schnorr.verify(signature.subarray(0, 64), digest, hexToBytes(key));
}
