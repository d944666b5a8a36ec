import { LndError } from "@leaderlab/lnd-node";

/** The z-base-32 alphabet, indexed by value. */
const digits = "ybndrfg8ejkmcpqxot1uwisza345h769";

/** Encodes bytes in z-base-32. Mirrors: github.com/tv42/zbase32. */
export function encodeZbase32(bytes: Uint8Array): string {
  let [text, value, bits] = ["", 0, 0];
  for (const byte of bytes) {
    value = ((value << 8) | byte) & 0xfff;
    for (bits += 8; bits >= 5;) {
      bits -= 5;
      text += digits[(value >> bits) & 31];
    }
  }
  return bits === 0 ? text : text + digits[(value << (5 - bits)) & 31];
}

/** Decodes z-base-32, dropping leftover bits. Throws an `LndError` for an invalid character. */
export function decodeZbase32(text: string): Buffer {
  const bytes: number[] = [];
  let [value, bits] = [0, 0];
  for (const [index, byte] of [...Buffer.from(text).toString("latin1")].entries()) {
    const digit = digits.indexOf(byte);
    if (digit < 0) throw new LndError("invalidZbase32", index);
    value = ((value << 5) | digit) & 0xfff;
    bits += 5;
    if (bits < 8) continue;
    bits -= 8;
    bytes.push((value >> bits) & 0xff);
  }
  return Buffer.from(bytes);
}
