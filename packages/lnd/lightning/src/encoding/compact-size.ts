/** Encodes a buffer's length as a Bitcoin CompactSize varint. */
export function compactSize({ length }: Buffer): Buffer {
  if (length < 0xfd) return Buffer.from([length]);
  const bytes = Buffer.alloc(length < 0x10000 ? 3 : 5);
  bytes[0] = length < 0x10000 ? 0xfd : 0xfe;
  if (length < 0x10000) bytes.writeUInt16LE(length, 1);
  else bytes.writeUInt32LE(length, 1);
  return bytes;
}
