import { wordlist } from "@scure/bip39/wordlists/english.js";
import { LndError } from "../errors/index.ts";

/** The number of words in a seed. */
const seedWords = 24;

const bitsPerWord = 11n;
const indexOfWord = new Map(wordlist.map((word, index) => [word, index]));

/**
 * Encodes 33 bytes as 24 words of BIP 39's English list. Mirrors: lnd aezeed cipherTextToMnemonic.
 */
export function toWords(bytes: Buffer): readonly string[] {
  let number = BigInt(`0x${bytes.toString("hex")}`);
  const words: string[] = [];
  for (let position = 0; position < seedWords; position++) {
    words.unshift(wordlist[Number(number & 0x7ffn)] ?? "");
    number >>= bitsPerWord;
  }
  return words;
}

/**
 * Decodes 24 words to 33 bytes. Missing words count as empty, and extra words are ignored. Throws
 * an `LndError` for the first unknown word.
 */
export function fromWords(words: readonly string[]): Buffer {
  let number = 0n;
  for (let position = 0; position < seedWords; position++) {
    const word = words[position] ?? "";
    const index = indexOfWord.get(word);
    if (index === undefined) throw new LndError("unknownSeedWord", word, position);
    number = (number << bitsPerWord) | BigInt(index);
  }
  return Buffer.from(number.toString(16).padStart(66, "0"), "hex");
}
