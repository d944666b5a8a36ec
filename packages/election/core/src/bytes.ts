/** Keys and values in this package: plain bytes, so that binary keys pass unchanged. */
export type Bytes = Uint8Array;

/** Encodes a string as UTF-8, like Go's `[]byte(s)`. Bytes are returned unchanged. */
export function toBytes(value: string | Bytes): Bytes {
  return typeof value === "string" ? Buffer.from(value, "utf8") : value;
}

/** Concatenates the parts. */
export function joinBytes(...parts: readonly Bytes[]): Bytes {
  return Buffer.concat(parts);
}

/** Whether two values contain the same bytes. */
export function equalBytes(left: Bytes, right: Bytes): boolean {
  return Buffer.compare(left, right) === 0;
}

/**
 * Returns the `rangeEnd` that selects every key with this prefix, by incrementing the prefix's last
 * byte. For example, `lock/` gives `lock0`. Trailing 0xff bytes are dropped first. If no byte is
 * left, the result is a single zero byte, which means "no upper bound".
 *
 * Mirrors: etcd clientv3 GetPrefixRangeEnd.
 */
export function prefixEnd(prefix: Bytes): Bytes {
  for (let index = prefix.length - 1; index >= 0; index--) {
    const byte = prefix[index] ?? 0xff;
    if (byte === 0xff) continue;
    const end = Uint8Array.from(prefix.subarray(0, index + 1));
    end[index] = byte + 1;
    return end;
  }
  return Uint8Array.of(0);
}
