import { schnorr, secp256k1 } from "@noble/curves/secp256k1.js";
import { p2wpkh, RawTx } from "@scure/btc-signer";
import { taprootTweakPrivKey } from "@scure/btc-signer/utils.js";
import { bytesToHex, hexToBytes } from "./bytes.ts";
import { type Sighasher, sighasherOf } from "./sighash.ts";
import type { OwnCoin } from "./spend.ts";
import { type Outpoint, readTransaction, type Transaction, type TxOutput } from "./transaction.ts";

/** What it takes to spend an output. All values are hex-encoded. */
export interface Unlock {
  /** The keys that sign, in witness order. Two keys make a multisig spend. */
  readonly secrets: readonly string[];
  /** The witness items that follow the signatures. For P2WSH the last one is the script. */
  readonly items: readonly string[];
}

/** An input to sign, with the output that it spends. */
export interface SignableInput extends Outpoint, TxOutput {
  readonly sequence: number;
  readonly unlock: Unlock;
}

const sighashAll = 1;
/** Fixed auxiliary data keeps Schnorr signatures, and so whole runs, reproducible. */
const noRandomness = new Uint8Array(32);

/** Returns what it takes to spend a wallet coin. */
export function unlockCoin(coin: OwnCoin): Unlock {
  const secret = coin.privateKey();
  return coin.lock === "taproot"
    ? { secrets: [bytesToHex(taprootTweakPrivKey(secret))], items: [] }
    : { secrets: [bytesToHex(secret)], items: [bytesToHex(coin.publicKey)] };
}

/** Builds a transaction without witnesses. Signing does not change its txid unless it is nested. */
export function buildUnsigned(
  inputs: readonly (Outpoint & { readonly sequence: number })[],
  outputs: readonly TxOutput[],
  lockTime = 0,
): Transaction {
  return readTransaction(
    RawTx.encode({
      version: 2,
      segwitFlag: undefined,
      inputs: inputs.map(({ txid, index, sequence }) => ({
        txid: hexToBytes(txid),
        index,
        sequence,
        finalScriptSig: new Uint8Array(),
      })),
      outputs: outputs.map(({ amount, script }) => ({ amount, script: hexToBytes(script) })),
      witnesses: undefined,
      lockTime,
    }),
  );
}

/** Builds and signs a transaction whose inputs may mix wallet coins and channel outputs. */
export function buildSigned(
  inputs: readonly SignableInput[],
  outputs: readonly TxOutput[],
  lockTime = 0,
): Transaction {
  const { raw } = buildUnsigned(inputs, outputs, lockTime);
  const [unsigned, sighasher] = [RawTx.decode(raw), sighasherOf(raw)];
  return readTransaction(
    RawTx.encode({
      ...unsigned,
      segwitFlag: true,
      inputs: unsigned.inputs.map((input, index) => ({
        ...input,
        finalScriptSig: buildScriptSig(inputs[index] as SignableInput),
      })),
      witnesses: inputs.map((_input, index) => buildWitness(sighasher, inputs, index)),
    }),
  );
}

function buildScriptSig({ script, unlock }: SignableInput): Uint8Array {
  if (!script.startsWith("a914")) return new Uint8Array();
  const redeemScript = p2wpkh(hexToBytes(unlock.items[0] ?? "")).script;
  return new Uint8Array([redeemScript.length, ...redeemScript]);
}

function buildWitness(sighasher: Sighasher, inputs: readonly SignableInput[], index: number) {
  const { script, amount, unlock } = inputs[index] as SignableInput;
  const [secrets, items] = [unlock.secrets.map(hexToBytes), unlock.items.map(hexToBytes)];
  if (script.startsWith("5120")) {
    const scripts = inputs.map((input) => hexToBytes(input.script));
    const amounts = inputs.map((input) => input.amount);
    const digest = sighasher.preimageWitnessV1(index, scripts, 0, amounts);
    return secrets.map((secret) => schnorr.sign(digest, secret, noRandomness));
  }
  const last = items.at(-1) as Uint8Array;
  const scriptCode = script.startsWith("0020")
    ? last
    : hexToBytes(`76a9${bytesToHex(p2wpkh(last).script).slice(2)}88ac`);
  const digest = sighasher.preimageWitnessV0(index, scriptCode, sighashAll, amount);
  const signatures = secrets.map((secret) => {
    const der = secp256k1.sign(digest, secret, { prehash: false, format: "der" });
    return new Uint8Array([...der, sighashAll]);
  });
  // OP_CHECKMULTISIG pops one item more than it uses.
  return [...(secrets.length > 1 ? [new Uint8Array()] : []), ...signatures, ...items];
}
