/**
 * Copies bytes that will be kept for long. `Buffer.from` would return a slice of Node's shared pool,
 * and a slice of any size keeps all 8 KiB of that pool in memory.
 */
export function copyBytes(bytes: Uint8Array): Buffer {
  const copy = Buffer.alloc(bytes.length);
  copy.set(bytes);
  return copy;
}

/**
 * Returns the message with its top-level bytes copied out of the pool. Nested messages stay as they
 * are, because copying a long list would slow down every call that returns one.
 */
export function copyByteFields(message: object): object {
  let copy: Record<string, unknown> | undefined;
  for (const [name, value] of Object.entries(message)) {
    if (!(value instanceof Uint8Array) || value.length === value.buffer.byteLength) continue;
    copy ??= { ...message };
    copy[name] = copyBytes(value);
  }
  return copy ?? message;
}
