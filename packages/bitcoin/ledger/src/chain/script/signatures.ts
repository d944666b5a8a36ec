import { schnorr, secp256k1 } from "@noble/curves/secp256k1.js";
import { hexToBytes } from "../bytes.ts";
import type { FullSighasher } from "../sighash.ts";
import type { TxOutput } from "../transaction.ts";
import { ensure, ScriptError } from "./script-error.ts";

/** The input of a transaction that is being verified. */
export interface InputContext {
  readonly sighasher: FullSighasher;
  readonly index: number;
  /** The outputs that the transaction spends, in order. */
  readonly spent: readonly TxOutput[];
  readonly version: number;
  readonly lockTime: number;
  readonly sequence: number;
}

const hashTypes = [0x01, 0x02, 0x03, 0x81, 0x82, 0x83];

/** Returns whether an ECDSA signature is valid. Throws a ScriptError for a bad encoding. */
export function checkEcdsa(
  { sighasher, index, spent }: InputContext,
  { script, isWitness }: { readonly script: Uint8Array; readonly isWitness: boolean },
  signature: Uint8Array,
  key: Uint8Array,
): boolean {
  const [der, hashType = 0] = [signature.slice(0, -1), signature.at(-1)];
  if (signature.length > 0) {
    const parsed = attempt(() => secp256k1.Signature.fromBytes(der, "der"), "der");
    ensure(!parsed.hasHighS(), "highS");
    ensure(hashTypes.includes(hashType), "hashType");
  }
  const isCompressed = key.length === 33 && (key[0] === 2 || key[0] === 3);
  ensure(isCompressed || (key.length === 65 && key[0] === 4), "pubkeyType");
  ensure(isCompressed || !isWitness, "witnessPubkeyType");
  if (signature.length === 0) return false;
  const digest = isWitness
    ? sighasher.preimageWitnessV0(index, script, hashType, spent[index]?.amount ?? 0n)
    : sighasher.preimageLegacy(index, script, hashType);
  return secp256k1.verify(der, digest, key, { prehash: false, format: "der" });
}

/** Throws a ScriptError unless a Schnorr signature is valid. A key-path spend has no `leaf`. */
export function checkSchnorr(
  { sighasher, index, spent }: InputContext,
  signature: Uint8Array,
  key: Uint8Array,
  leaf?: Uint8Array,
): void {
  ensure(signature.length === 64 || signature.length === 65, "schnorrSize");
  const hashType = signature[64];
  ensure(hashType === undefined || hashTypes.includes(hashType), "schnorrHashType");
  const scripts = spent.map(({ script }) => hexToBytes(script));
  const amounts = spent.map(({ amount }) => amount);
  // SIGHASH_SINGLE throws if the input has no matching output.
  const digest = attempt(
    () => sighasher.preimageWitnessV1(index, scripts, hashType ?? 0, amounts, -1, leaf),
    "schnorrHashType",
  );
  ensure(schnorr.verify(signature.subarray(0, 64), digest, key), "schnorr");
}

/** Turns the error that a library throws for malformed input into a ScriptError. */
export function attempt<T>(work: () => T, reason: ConstructorParameters<typeof ScriptError>[0]): T {
  try {
    return work();
  } catch {
    throw new ScriptError(reason);
  }
}
