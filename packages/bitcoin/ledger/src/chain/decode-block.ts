import { RawTx } from "@scure/btc-signer";
import { BTCArray } from "@scure/btc-signer/script.js";
import { formatHash } from "./bytes.ts";

const headerBytes = 80;

/** Parses a serialized block. Throws if the bytes are invalid. */
export function decodeBlock(raw: Uint8Array) {
  const view = new DataView(raw.buffer, raw.byteOffset, raw.length);
  const transactions: ReturnType<typeof RawTx.decode>[] = BTCArray(RawTx).decode(
    raw.subarray(headerBytes),
  );
  return {
    version: view.getInt32(0, true),
    previousHash: formatHash(raw.subarray(4, 36)),
    merkleRoot: formatHash(raw.subarray(36, 68)),
    unixSeconds: view.getUint32(68, true),
    bits: view.getUint32(72, true),
    nonce: view.getUint32(76, true),
    transactions,
  };
}
