import { RawTx } from "@scure/btc-signer";
import { RawOldTx } from "@scure/btc-signer/script.js";
import { bytesToHex, doubleSha256, formatHash, hexToBytes } from "./bytes.ts";

/** A transaction output: its amount in satoshis and its hex-encoded script. */
export interface TxOutput {
  readonly amount: bigint;
  readonly script: string;
}

/** A reference to a transaction output. */
export interface Outpoint {
  readonly txid: string;
  readonly index: number;
}

/** A parsed transaction. */
export interface Transaction {
  readonly txid: string;
  readonly raw: Uint8Array;
  /** Empty for a coinbase transaction. */
  readonly inputs: readonly Outpoint[];
  readonly outputs: readonly TxOutput[];
  /** The weight: witness bytes count once, and all other bytes four times. */
  readonly weight: number;
}

const zeroTxid = "00".repeat(32);

/** Parses a transaction. Throws if the bytes are invalid. */
export function readTransaction(raw: Uint8Array): Transaction {
  return toTransaction(raw, RawTx.decode(raw));
}

/** Parses a transaction in the pre-segwit format, in which the list of inputs may be empty. Throws if the bytes are invalid. */
export function readLegacyTransaction(raw: Uint8Array): Transaction {
  return toTransaction(raw, RawOldTx.decode(raw));
}

function toTransaction(
  raw: Uint8Array,
  { version, inputs, outputs, lockTime }: ReturnType<typeof RawOldTx.decode>,
): Transaction {
  const stripped = RawOldTx.encode({ version, inputs, outputs, lockTime });
  return {
    txid: formatHash(doubleSha256(stripped)),
    raw,
    inputs: inputs
      .map(({ txid, index }) => ({ txid: bytesToHex(txid), index }))
      .filter(({ txid }) => txid !== zeroTxid),
    outputs: outputs.map(({ amount, script }) => ({ amount, script: bytesToHex(script) })),
    weight: stripped.length * 3 + raw.length,
  };
}

/** Encodes a transaction without witnesses, in hex. Each input has its unlocking script. */
export function encodeLegacyTransaction(
  inputs: readonly (Outpoint & { readonly script: string })[],
  outputs: readonly TxOutput[],
  sequence: number,
): string {
  const raw = RawOldTx.encode({
    version: 2,
    inputs: inputs.map(({ txid, index, script }) => ({
      txid: hexToBytes(txid),
      index,
      finalScriptSig: hexToBytes(script),
      sequence,
    })),
    outputs: outputs.map(({ amount, script }) => ({ amount, script: hexToBytes(script) })),
    lockTime: 0,
  });
  return bytesToHex(raw);
}

/** Formats an outpoint as `txid:index`, like lnd's channel points. */
export function pointText({ txid, index }: Outpoint): string {
  return `${txid}:${index}`;
}

/** Returns the index of the first input with neither a witness nor a signature script, or -1. */
export function findUnsignedInput({ raw }: Transaction): number {
  const { inputs, witnesses } = RawTx.decode(raw);
  return inputs.findIndex(
    ({ finalScriptSig }, index) => finalScriptSig.length === 0 && !witnesses?.[index]?.length,
  );
}
