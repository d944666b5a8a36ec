/** Encodes a number as a BigSize varint (BOLT 1). */
export function bigSize(value: bigint): Buffer {
  if (value < 0xfdn) return Buffer.from([Number(value)]);
  const [prefix, length] =
    value < 0x10000n ? [0xfd, 2] : value < 0x100000000n ? [0xfe, 4] : [0xff, 8];
  return Buffer.from(prefix.toString(16) + value.toString(16).padStart(length * 2, "0"), "hex");
}
