/**
 * The code length of each byte, followed by that of the end-of-string symbol (RFC 7541, appendix
 * B).
 */
const codeLengths: readonly number[] = [
  "13 23 28 28 28 28 28 28 28 24 30 28 28 30 28 28 28 28 28 28 28 28 30 28 28 28 28 28 28 28 28 28",
  "6 10 10 12 13 6 8 11 10 10 8 11 8 6 6 6 5 5 5 6 6 6 6 6 6 6 7 8 15 6 12 10",
  "13 6 7 7 7 7 7 7 7 7 7 7 7 7 7 7 7 7 7 7 7 7 7 7 8 7 8 13 19 13 14 6",
  "15 5 6 5 6 5 6 6 6 5 7 7 6 6 6 5 6 7 6 5 5 6 7 7 7 7 7 15 11 14 13 28",
  "20 22 20 20 22 22 22 23 22 23 23 23 23 23 24 23 24 24 22 23 24 23 23 23 23 21 22 23 22 23 23 24",
  "22 21 20 22 22 23 23 21 23 22 22 24 21 22 23 23 21 21 22 21 23 22 23 23 20 22 22 22 23 22 22 23",
  "26 26 20 19 22 23 22 25 26 26 26 27 27 26 24 25 19 21 26 27 27 26 27 24 21 21 26 26 28 27 27 27",
  "20 24 20 21 22 21 21 23 22 22 25 25 24 24 26 23 26 27 26 26 27 27 27 27 27 28 27 27 27 27 27 26",
  "30",
].flatMap((row) => row.split(" ").map(Number));

const endOfString = 256;
/**
 * The decoding tree, with two entries per node: the targets for bits 0 and 1. A leaf is stored as
 * `-1 - symbol`.
 */
const tree = buildTree();

/**
 * Builds the tree from the code lengths alone, which works because the Huffman code is canonical.
 */
function buildTree(): readonly number[] {
  const nodes = [0, 0];
  const symbols = codeLengths.map((length, symbol) => ({ length, symbol }));
  let code = 0;
  let codeLength = 0;
  for (const { length, symbol } of symbols.sort((a, b) => a.length - b.length)) {
    code *= 2 ** (length - codeLength);
    codeLength = length;
    insertLeaf(nodes, code, { length, symbol });
    code += 1;
  }
  return nodes;
}

function insertLeaf(nodes: number[], code: number, leaf: { length: number; symbol: number }): void {
  let node = 0;
  for (let bit = leaf.length - 1; bit > 0; bit -= 1) {
    const slot = node + ((code >>> bit) & 1);
    if (nodes[slot] === 0) {
      nodes[slot] = nodes.length;
      nodes.push(0, 0);
    }
    node = nodes[slot] as number;
  }
  nodes[node + (code & 1)] = -1 - leaf.symbol;
}

/** Decodes HPACK's Huffman code into a latin1 string. Returns undefined for invalid input. */
export function decodeHuffman(bytes: Uint8Array): string | undefined {
  // The shortest code has five bits.
  const text = Buffer.allocUnsafe(Math.ceil((bytes.length * 8) / 5));
  let length = 0;
  let node = 0;
  /** The number of bits read of the current code. */
  let bits = 0;
  let isAllOnes = true;
  for (const byte of bytes) {
    for (let shift = 7; shift >= 0; shift -= 1) {
      const bit = (byte >>> shift) & 1;
      const next = tree[node + bit] as number;
      bits += 1;
      isAllOnes &&= bit === 1;
      if (next >= 0) {
        node = next;
        continue;
      }
      const symbol = -1 - next;
      if (symbol === endOfString) return undefined;
      text[length++] = symbol;
      [node, bits, isAllOnes] = [0, 0, true];
    }
  }
  // Padding must be a prefix of the end-of-string symbol, and shorter than a byte.
  if (bits > 7 || !isAllOnes) return undefined;
  return text.toString("latin1", 0, length);
}
