import type { OutgoingHttpHeaders } from "node:http2";
import { staticTable } from "./static-table.ts";

/**
 * Encodes headers without the dynamic table, so that the block is valid on any connection. Results
 * are cached by object identity, so `headers` must not be modified afterwards.
 */
export function encodeHeaders(headers: OutgoingHttpHeaders): Buffer {
  const cached = blockCache.get(headers);
  if (cached !== undefined) return cached;
  const parts: Buffer[] = [];
  for (const [name, value] of Object.entries(headers)) {
    const values = Array.isArray(value) ? value : [value];
    for (const item of values) if (item !== undefined) parts.push(encodeField(name, String(item)));
  }
  const block = Buffer.concat(parts);
  blockCache.set(headers, block);
  return block;
}

/** Encodes a dynamic table size update (section 6.3). */
export function encodeTableSize(bytes: number): Buffer {
  const size = encodeInteger(bytes, 5);
  size[0] = 0x20 | (size[0] as number);
  return size;
}

const blockCache = new WeakMap<OutgoingHttpHeaders, Buffer>();
/** Static table indexes, by name and by name plus value. */
const nameIndexes = new Map<string, number>();
const fieldIndexes = new Map<string, number>();
for (const [at, [name, value]] of staticTable.entries()) {
  if (!nameIndexes.has(name)) nameIndexes.set(name, at + 1);
  fieldIndexes.set(`${name}\n${value}`, at + 1);
}

function encodeField(name: string, value: string): Buffer {
  const fieldIndex = fieldIndexes.get(`${name}\n${value}`);
  if (fieldIndex !== undefined) return Buffer.from([0x80 | fieldIndex]);
  const index = nameIndexes.get(name);
  const head =
    index === undefined ? [Buffer.from([0]), encodeString(name)] : [encodeInteger(index, 4)];
  return Buffer.concat([...head, encodeString(value)]);
}

function encodeString(value: string): Buffer {
  return Buffer.concat([encodeInteger(value.length, 7), Buffer.from(value, "latin1")]);
}

/** Encodes an integer with an N-bit prefix, leaving the higher bits of the first byte 0. */
function encodeInteger(value: number, prefixBits: number): Buffer {
  const mask = 2 ** prefixBits - 1;
  if (value < mask) return Buffer.from([value]);
  const bytes = [mask];
  let rest = value - mask;
  for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) bytes.push((rest % 0x80) | 0x80);
  bytes.push(rest);
  return Buffer.from(bytes);
}
