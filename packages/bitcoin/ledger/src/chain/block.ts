import { concatBytes } from "@noble/hashes/utils.js";
import { RawTx, Script } from "@scure/btc-signer";
import { bytesToHex, doubleSha256, formatHash, hexToBytes, parseHash } from "./bytes.ts";
import { readTransaction, type Transaction, type TxOutput } from "./transaction.ts";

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
  /** Orders competing blocks by when they were mined. Omitted, and lowest, if no block was stale then. */
  readonly sequence?: number;
}

/** The regtest genesis block. Mirrors: btcd chaincfg. */
export const genesis: ChainBlock = {
  height: 0,
  hash: "0f9188f13cb7b2c71f2a335e3a4fc328bf5beb436012afca590b1a11466e2206",
  timestamp: 1_296_688_602,
  header: hexToBytes(
    "0100000000000000000000000000000000000000000000000000000000000000000000003ba3edfd7a7b12b27ac72c3e67768f617fc81bc3888a51323a9fb8aa4b1e5e4adae5494dffff7f2002000000",
  ),
  transactions: [
    readTransaction(
      hexToBytes(
        "01000000010000000000000000000000000000000000000000000000000000000000000000ffffffff4d04ffff001d0104455468652054696d65732030332f4a616e2f32303039204368616e63656c6c6f72206f6e206272696e6b206f66207365636f6e64206261696c6f757420666f722062616e6b73ffffffff0100f2052a01000000434104678afdb0fe5548271967f1a67130b7105cd6a828e03909a67962e0ea1f61deb649f6bc3f4cef38c4f35504e51ec112de5c384df7ba0b8d578a4c702b6bf11d5fac00000000",
      ),
    ),
  ],
};

/** The regtest difficulty target, which about half of all hashes meet. */
const bits = 0x207fffff;
const version = 0x20000000;

/** Returns the hash of a block's parent. */
export function getParentHash({ header }: ChainBlock): string {
  return formatHash(header.subarray(4, 36));
}

/** Mines the block that follows `parent`. */
export function mineBlock(
  parent: Pick<ChainBlock, "height" | "hash">,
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

const medianTimeSpan = 11;

/** Returns the median time of a block and the ten before it, in Unix seconds (BIP 113). */
export function getMedianTime(
  chain: { blockAt(height: number): Pick<ChainBlock, "timestamp"> | undefined },
  height: number,
): number {
  const times = Array.from(
    { length: Math.min(medianTimeSpan, height + 1) },
    (_value, index) => chain.blockAt(height - index)?.timestamp ?? 0,
  );
  return times.sort((a, b) => a - b)[times.length >> 1] ?? 0;
}

const firstSubsidy = 5_000_000_000n;
/** The regtest halving interval. */
const halvingBlocks = 150;

/** Returns the block subsidy at a height, in satoshis. */
export function subsidyAt(height: number): bigint {
  return firstSubsidy >> BigInt(Math.floor(height / halvingBlocks));
}

/** OP_RETURN, a push of 36 bytes, and the tag of a witness commitment (BIP 141). */
const commitmentPrefix = "6a24aa21a9ed";

/** Builds the coinbase of a block whose other transactions are `included`. */
export function buildCoinbase(
  height: number,
  output: TxOutput,
  included: readonly Transaction[] = [],
  extraNonce = 0,
): Transaction {
  // Zeros stand for the coinbase's own hash, its witness and the transaction that it spends.
  const zeros = new Uint8Array(32);
  const witnessRoot = merkleRoot([zeros, ...included.map(({ raw }) => doubleSha256(raw))]);
  const commitment = bytesToHex(doubleSha256(concatBytes(witnessRoot, zeros)));
  const outputs = [output, { amount: 0n, script: commitmentPrefix + commitment }];
  const parts = {
    version: 2,
    inputs: [
      {
        txid: zeros,
        index: 0xffffffff,
        // BIP 34 requires the height. Even a zero pads the script to its minimum of two bytes.
        finalScriptSig: Script.encode([height, extraNonce]),
        sequence: 0xffffffff,
      },
    ],
    outputs: outputs.map(({ amount, script }) => ({ amount, script: hexToBytes(script) })),
    lockTime: 0,
  };
  // Every new lab mines 100 blocks, so this encodes once and splices the witness in.
  const stripped = RawTx.encode({ ...parts, segwitFlag: undefined, witnesses: undefined });
  const raw = concatBytes(
    stripped.subarray(0, 4),
    Uint8Array.of(0, 1),
    stripped.subarray(4, -4),
    Uint8Array.of(1, zeros.length, ...zeros),
    stripped.subarray(-4),
  );
  const txid = formatHash(doubleSha256(stripped));
  return { txid, raw, inputs: [], outputs, weight: 3 * stripped.length + raw.length };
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
