import { OP } from "@scure/btc-signer";
import { hexToBytes } from "./bytes.ts";
import { decodeDetails } from "./decode.ts";
import { parseScript } from "./script/parse-script.ts";
import { readLegacyTransaction, readTransaction, type Transaction } from "./transaction.ts";

const maxScriptBytes = 10_000;
const maxPushBytes = 520;

/**
 * Decodes a hex-encoded transaction, or returns undefined if it is invalid. The segwit marker looks
 * like an empty list of inputs, so unless `isWitness` selects a format, both are tried.
 * Mirrors: Bitcoin Core DecodeTx.
 */
export function decodeRawTransaction(hex: string, isWitness?: boolean): Transaction | undefined {
  const readers = [
    ...(isWitness === false ? [] : [readExtendedTransaction]),
    ...(isWitness === true ? [] : [readLegacyTransaction]),
  ];
  const readings = readers.flatMap((read) => {
    try {
      return read(hexToBytes(hex));
    } catch {
      return [];
    }
  });
  return readings.length > 1 ? (readings.find(hasSaneScripts) ?? readings[0]) : readings[0];
}

function readExtendedTransaction(raw: Uint8Array): Transaction {
  const [marker, flags = 0] = raw.subarray(4, 6);
  if (marker === 0 && flags > 1) throw new Error("Unknown transaction optional data");
  return readTransaction(raw);
}

/** Mirrors: Bitcoin Core CheckTxScriptsSanity. */
function hasSaneScripts(transaction: Transaction): boolean {
  const inputs = transaction.inputs.length === 0 ? [] : decodeDetails(transaction).inputs;
  return [...inputs, ...transaction.outputs].every(({ script }) => isSane(hexToBytes(script)));
}

function isSane(script: Uint8Array): boolean {
  if (script.length > maxScriptBytes) return false;
  try {
    return [...parseScript(script)].every(
      ({ opcode, data }) => opcode <= OP.NOP10 && (data?.length ?? 0) <= maxPushBytes,
    );
  } catch {
    return false;
  }
}
