import { RawTx } from "@scure/btc-signer";
import { doubleSha256, formatHash, hexToBytes, parseHash } from "./bytes.ts";
import type { Transaction, TxOutput } from "./transaction.ts";

/** A block of the chain. */
export interface ChainBlock {
  readonly height: number;
  readonly hash: string;
  /** Unix seconds. */
  readonly timestamp: number;
  /** The 80-byte block header. */
  readonly header: Uint8Array;
  /** The block's transactions, starting with the coinbase. */
  readonly transactions: readonly Transaction[];
}

/** The regtest genesis block. Mirrors: btcd chaincfg. */
export const genesis: ChainBlock = {
  height: 0,
  hash: "0f9188f13cb7b2c71f2a335e3a4fc328bf5beb436012afca590b1a11466e2206",
  timestamp: 1_296_688_602,
  header: hexToBytes(
    "0100000000000000000000000000000000000000000000000000000000000000000000003ba3edfd7a7b12b27ac72c3e67768f617fc81bc3888a51323a9fb8aa4b1e5e4adae5494dffff7f2002000000",
  ),
  transactions: [],
};

/** The regtest difficulty target, which about half of all hashes meet. */
const bits = 0x207fffff;
const version = 0x20000000;

/** Mines the block that follows `parent`. */
export function mineBlock(
  parent: ChainBlock,
  timestamp: number,
  transactions: readonly Transaction[],
): ChainBlock {
  const header = new Uint8Array(80);
  const view = new DataView(header.buffer);
  view.setUint32(0, version, true);
  header.set(parseHash(parent.hash), 4);
  header.set(merkleRoot(transactions.map(({ txid }) => parseHash(txid))), 36);
  view.setUint32(68, timestamp, true);
  view.setUint32(72, bits, true);
  for (let nonce = 0; ; nonce++) {
    view.setUint32(76, nonce, true);
    const hash = doubleSha256(header);
    if ((hash[31] ?? 0xff) > 0x7f) continue;
    return { height: parent.height + 1, hash: formatHash(hash), timestamp, header, transactions };
  }
}

function merkleRoot(hashes: readonly Uint8Array[]): Uint8Array {
  let level = hashes;
  while (level.length > 1) {
    level = level.flatMap((hash, index) => {
      if (index % 2 === 1) return [];
      const pair = new Uint8Array(64);
      pair.set(hash);
      pair.set(level[index + 1] ?? hash, 32);
      return [doubleSha256(pair)];
    });
  }
  return level[0] ?? new Uint8Array(32);
}

const firstSubsidy = 5_000_000_000n;
/** The regtest halving interval. */
const halvingBlocks = 150;

/** Returns the block subsidy at a height, in satoshis. */
export function subsidyAt(height: number): bigint {
  return firstSubsidy >> BigInt(Math.floor(height / halvingBlocks));
}

/** Builds a coinbase transaction. */
export function buildCoinbase(height: number, output: TxOutput): Transaction {
  const heightBytes = new Uint8Array([
    height & 0xff,
    (height >> 8) & 0xff,
    (height >> 16) & 0xff,
    0,
  ]);
  const raw = RawTx.encode({
    version: 2,
    segwitFlag: undefined,
    inputs: [
      {
        txid: new Uint8Array(32),
        index: 0xffffffff,
        // BIP 34: including the height makes each coinbase unique.
        finalScriptSig: new Uint8Array([heightBytes.length, ...heightBytes]),
        sequence: 0xffffffff,
      },
    ],
    outputs: [{ amount: output.amount, script: hexToBytes(output.script) }],
    witnesses: undefined,
    lockTime: 0,
  });
  const txid = formatHash(doubleSha256(raw));
  return { txid, raw, inputs: [], outputs: [output], weight: 4 * raw.length };
}

/** Serializes a block. */
export function encodeBlock({ header, transactions }: ChainBlock): Uint8Array {
  const count = transactions.length;
  const length = count < 0xfd ? [count] : [0xfd, count & 0xff, count >> 8];
  const parts = [header, new Uint8Array(length), ...transactions.map(({ raw }) => raw)];
  const bytes = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let offset = 0;
  for (const part of parts) {
    bytes.set(part, offset);
    offset += part.length;
  }
  return bytes;
}
