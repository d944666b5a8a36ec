import type { Bucket } from "@leaderlab/bbolt";
import { Crc32c } from "@leaderlab/golang";

/** Keys in the meta bucket that may differ between healthy members. */
const ignoredMetaKeys: ReadonlySet<string> = new Set([
  "consistent_index",
  "term",
  "storageVersion",
]);

/**
 * Computes the checksum of the whole database, which is used to compare members. Mirrors: Hash in
 * etcd server/storage/backend/backend.go, DefaultIgnores in schema/bucket.go.
 */
export function backendHash(buckets: readonly Bucket[]): number {
  const crc = new Crc32c();
  for (const { name, entries } of buckets) {
    crc.update(Buffer.from(name));
    for (const { key, value } of entries()) {
      if (name === "meta" && ignoredMetaKeys.has(Buffer.from(key).toString())) continue;
      crc.update(key);
      crc.update(value);
    }
  }
  return crc.value;
}
