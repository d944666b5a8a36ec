import { LndError } from "@leaderlab/lnd-node";

/** The bech32 alphabet, indexed by value. */
const charset = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
const generator = [0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3] as const;
/** The length of the checksum, in words. */
export const checksumWords = 6;

/** A decoded bech32 string: a human-readable prefix and 5-bit words. */
export interface Bech32 {
  readonly prefix: string;
  /** The data words, without the checksum. */
  readonly words: readonly number[];
}

/** Encodes a bech32 string, without the usual length limit. */
export function encodeBech32({ prefix, words }: Bech32): string {
  return `${prefix}1${toChars([...words, ...computeChecksum(prefix, words)])}`;
}

/**
 * Decodes a bech32 string of any length. Throws an `LndError` if it is invalid. Mirrors: lnd zpay32
 * decodeBech32, including the order of checks.
 */
export function decodeBech32(text: string): Bech32 {
  const bytes = Buffer.from(text).toString("latin1");
  if (bytes.length < 8) throw new LndError("bech32Length", bytes.length);
  const invalidChar = /[^\x21-\x7e]/.exec(bytes);
  if (invalidChar !== null) throw new LndError("bech32Character", invalidChar[0]);
  const lower = bytes.toLowerCase();
  if (bytes !== lower && bytes !== bytes.toUpperCase()) throw new LndError("bech32MixedCase");
  const separator = lower.lastIndexOf("1");
  if (separator < 1 || separator + 1 + checksumWords > lower.length)
    throw new LndError("bech32Separator", separator);
  const prefix = lower.slice(0, separator);
  const values = [...lower.slice(separator + 1)].map((character) => {
    const value = charset.indexOf(character);
    if (value < 0) throw new LndError("bech32Charset", character.charCodeAt(0));
    return value;
  });
  const words = values.slice(0, -checksumWords);
  const [expected, actual] = [toChars(computeChecksum(prefix, words)), lower.slice(-checksumWords)];
  if (expected !== actual) throw new LndError("bech32Checksum", expected, actual);
  return { prefix, words };
}

/** Converts 5-bit values to bech32 characters. */
export function toChars(words: readonly number[]): string {
  return words.map((word) => charset[word]).join("");
}

/** The constants of the two checksum variants. */
export const bech32Constants = { bech32: 1, bech32m: 0x2bc830a3 } as const;

/** Returns the six checksum characters for a prefix and words. */
export function checksumText(
  prefix: string,
  words: readonly number[],
  kind: keyof typeof bech32Constants,
): string {
  return toChars(computeChecksum(prefix, words, bech32Constants[kind]));
}

/** Converts bech32 characters to their 5-bit values. An invalid character becomes -1. */
export function toValues(text: string): readonly number[] {
  return [...text].map((character) => charset.indexOf(character));
}

function computeChecksum(
  prefix: string,
  words: readonly number[],
  constant: number = bech32Constants.bech32,
): readonly number[] {
  const bytes = [...Buffer.from(prefix)];
  const expanded = [...bytes.map((byte) => byte >> 5), 0, ...bytes.map((byte) => byte & 31)];
  const sum = polymod([...expanded, ...words, 0, 0, 0, 0, 0, 0]) ^ constant;
  return Array.from({ length: checksumWords }, (_value, index) => (sum >> (5 * (5 - index))) & 31);
}

function polymod(values: readonly number[]): number {
  let sum = 1;
  for (const value of values) {
    const top = sum >>> 25;
    sum = ((sum & 0x1ffffff) << 5) ^ value;
    for (let bit = 0; bit < generator.length; bit++) {
      if ((top >> bit) & 1) sum ^= generator[bit] as number;
    }
  }
  return sum;
}

/** Converts bytes to 5-bit words, and pads the last word with zeros. */
export function toWords(bytes: Uint8Array): readonly number[] {
  return convertBits([...bytes], 8, 5, true);
}

/**
 * Converts words to bytes. With `pad`, leftover bits become a final byte; otherwise they must be
 * zero padding.
 */
export function toBytes(words: readonly number[], pad = false): Buffer {
  return Buffer.from(convertBits(words, 5, 8, pad));
}

/** Regroups bits from one group size to another. Mirrors: btcutil bech32.ConvertBits. */
function convertBits(
  groups: readonly number[],
  from: number,
  to: number,
  pad: boolean,
): readonly number[] {
  const regrouped: number[] = [];
  let [value, bits] = [0, 0];
  for (const group of groups) {
    value = ((value << from) | group) & 0xfff;
    bits += from;
    while (bits >= to) {
      bits -= to;
      regrouped.push((value >> bits) & ((1 << to) - 1));
    }
  }
  const rest = (value << (to - bits)) & ((1 << to) - 1);
  if (pad && bits > 0) regrouped.push(rest);
  // Padding must be shorter than one input group, and all zeros.
  const hasBadPadding = bits >= from || (bits > 0 && rest !== 0);
  if (!pad && hasBadPadding) throw new LndError("bech32Padding");
  return regrouped;
}

/** Encodes a number as big-endian words without leading zeros. */
export function numberToWords(value: number): readonly number[] {
  if (value === 0) return [0];
  const words: number[] = [];
  for (let rest = value; rest > 0; rest = Math.floor(rest / 32)) words.unshift(rest % 32);
  return words;
}

/** Decodes a big-endian number. Throws an `LndError` for more than 13 words. */
export function wordsToNumber(words: readonly number[]): bigint {
  if (words.length > 13) throw new LndError("bech32Number", words.length);
  return BigInt.asUintN(
    64,
    words.reduce((value, word) => (value << 5n) | BigInt(word), 0n),
  );
}
