import { OP, RawTx, Script } from "@scure/btc-signer";
import { bytesToHex, doubleSha256, formatHash, hexToBytes } from "./bytes.ts";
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
export function decodeDetails({ raw }: Transaction): TransactionDetails {
  const { version, lockTime, inputs, witnesses } = RawTx.decode(raw);
  return {
    wtxid: formatHash(doubleSha256(raw)),
    version,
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

/** Formats a hex-encoded script as assembly, such as `OP_HASH160 1f… OP_EQUAL`. */
export function disassemble(script: string): string {
  try {
    const words = Script.decode(hexToBytes(script)).map((item) => {
      if (item instanceof Uint8Array) return bytesToHex(item);
      return typeof item === "string" && item in OP
        ? `OP_${item.replace(/^OP_/, "")}`
        : String(item);
    });
    return words.join(" ");
  } catch {
    return "[error]";
  }
}
