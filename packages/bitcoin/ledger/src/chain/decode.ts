import { RawTx } from "@scure/btc-signer";
import { RawOldTx } from "@scure/btc-signer/script.js";
import { bytesToHex, doubleSha256, formatHash, hexToBytes } from "./bytes.ts";
import { decodeNumber, nameOpcode, parseScript } from "./script/parse-script.ts";
import type { Outpoint, Transaction } from "./transaction.ts";

/** An input with the fields that `Transaction` leaves out. Scripts and witnesses are hex-encoded. */
export interface DecodedInput extends Outpoint {
  readonly script: string;
  readonly witness: readonly string[];
  readonly sequence: number;
}

/** The fields of a transaction that only block explorers need. */
export interface TransactionDetails {
  readonly wtxid: string;
  readonly version: number;
  readonly lockTime: number;
  /** Includes the input of a coinbase transaction. */
  readonly inputs: readonly DecodedInput[];
}

/** Decodes the remaining fields of a transaction. */
export function decodeDetails({ raw, weight }: Transaction): TransactionDetails {
  // RawTx would mistake "no inputs, one output" for the segwit marker.
  const { version, lockTime, inputs, witnesses } =
    weight === 4 * raw.length ? { ...RawOldTx.decode(raw), witnesses: [] } : RawTx.decode(raw);
  return {
    wtxid: formatHash(doubleSha256(raw)),
    version: version >>> 0,
    lockTime,
    inputs: inputs.map(({ txid, index, finalScriptSig, sequence }, position) => ({
      txid: bytesToHex(txid),
      index,
      script: bytesToHex(finalScriptSig),
      witness: (witnesses?.[position] ?? []).map(bytesToHex),
      sequence,
    })),
  };
}

const hashTypeNames = ["", "ALL", "NONE", "SINGLE"];

/**
 * Formats a hex-encoded script as assembly, such as `OP_HASH160 1f… OP_EQUAL`. In a signature
 * script, it names the hash types of signatures. Mirrors: Bitcoin Core ScriptToAsmStr.
 */
export function disassemble(script: string, isScriptSig = false): string {
  const formatData = (data: Uint8Array) => {
    if (data.length <= 4) return String(decodeNumber(data));
    const hex = bytesToHex(data);
    const isSignature = /^30..02.*[08][1-3]$/.test(hex) && data[1] === data.length - 3;
    if (!isScriptSig || !isSignature) return hex;
    const suffix = hex.at(-2) === "8" ? "|ANYONECANPAY" : "";
    return `${hex.slice(0, -2)}[${hashTypeNames[Number(hex.at(-1))]}${suffix}]`;
  };
  const words: string[] = [];
  try {
    for (const { opcode, data } of parseScript(hexToBytes(script)))
      words.push(data === undefined ? nameOpcode(opcode) : formatData(data));
  } catch {
    words.push("[error]");
  }
  return words.join(" ");
}
