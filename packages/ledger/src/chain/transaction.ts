import { RawTx } from "@scure/btc-signer";
import { bytesToHex, doubleSha256, showHash } from "../bytes.ts";

/** An output of a transaction: what it is worth in satoshis, and the script that locks it, in hexadecimal. */
export interface TxOutput {
  readonly amount: bigint;
  readonly script: string;
}

/** Names an output. */
export interface Outpoint {
  readonly txid: string;
  readonly index: number;
}

/** A transaction that was read from its bytes. */
export interface Transaction {
  readonly txid: string;
  readonly raw: Uint8Array;
  /** Empty for a coinbase, which has no earlier output. */
  readonly inputs: readonly Outpoint[];
  readonly outputs: readonly TxOutput[];
  /** As blocks count it: bytes of signatures count once, all others four times. */
  readonly weight: number;
}

const noTxid = "00".repeat(32);

/** Reads a transaction. Throws an Error when the bytes are none. */
export function readTransaction(raw: Uint8Array): Transaction {
  const { version, inputs, outputs, lockTime } = RawTx.decode(raw);
  const bare = { version, inputs, outputs, lockTime, segwitFlag: undefined, witnesses: undefined };
  const stripped = RawTx.encode(bare);
  return {
    txid: showHash(doubleSha256(stripped)),
    raw,
    inputs: inputs
      .map(({ txid, index }) => ({ txid: bytesToHex(txid), index }))
      .filter(({ txid }) => txid !== noTxid),
    outputs: outputs.map(({ amount, script }) => ({ amount, script: bytesToHex(script) })),
    weight: stripped.length * 3 + raw.length,
  };
}

/** The text of an outpoint, as lnd writes a channel point. */
export function pointText({ txid, index }: Outpoint): string {
  return `${txid}:${index}`;
}

/** The index of the first input with neither a witness nor a signature script; -1: none. */
export function findUnsignedInput({ raw }: Transaction): number {
  const { inputs, witnesses } = RawTx.decode(raw);
  return inputs.findIndex(
    ({ finalScriptSig }, at) => finalScriptSig.length === 0 && !witnesses?.[at]?.length,
  );
}
