import type { KeyValue, WatcherFacts } from "@leaderlab/etcd-core";
import { is } from "@leaderlab/options";
import { toBytes } from "../../common/wire.ts";
import type { Store } from "../../storage/store.ts";

/** A key as reported by `Inspection`. */
export interface InspectedKey {
  /** Key and value decoded as UTF-8; `keyBytes` and `valueBytes` are exact. */
  readonly key: string;
  readonly value: string;
  readonly keyBytes: Buffer;
  readonly valueBytes: Buffer;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
  /** The lease id, or 0n if the key has none. */
  readonly lease: bigint;
}

/** A lease as reported by `Inspection`. */
export interface InspectedLease {
  readonly id: bigint;
  readonly grantedTtlSeconds: number;
  /** The remaining time on the server's clock. */
  readonly remainingMs: number;
  /** The attached keys, ascending, decoded as UTF-8. */
  readonly keys: readonly string[];
}

/** A watcher as reported by `Inspection`. */
export interface InspectedWatcher {
  /** The sequence number of its watch stream. `id` is unique only within that stream. */
  readonly stream: number;
  readonly id: bigint;
  /** Decoded as UTF-8. */
  readonly key: string;
  /** Empty for a single key, or `"\0"` for all keys from `key` onwards. */
  readonly rangeEnd: string;
  /** The first revision watched, or 0 if it started at the current revision. */
  readonly startRevision: number;
  /** Whether it is up to date, catching up, or lost its history to a compaction. */
  readonly state: WatcherFacts["state"];
}

/**
 * Reads a store directly. The results match what a client would see, but are not recorded in the
 * history.
 */
export interface Inspection {
  /** Returns a key, or undefined if it does not exist. */
  get(key: string | Uint8Array): InspectedKey | undefined;
  /** Returns the keys with this prefix in ascending order. Default: all keys. */
  list(prefix?: string | Uint8Array): readonly InspectedKey[];
  /** The current revision. An empty store is at revision 1. */
  readonly revision: number;
  /** Returns all leases, ordered by expiry time. */
  leases(): readonly InspectedLease[];
  watchers(): readonly InspectedWatcher[];
}

export function createInspection({ applyAsServer }: Pick<Store, "applyAsServer">): Inspection {
  return {
    get(key) {
      const request = { key: byteString(key, "get: the key"), rangeEnd: "" };
      const [kv] = applyAsServer((core) => core.range(request)).kvs;
      return kv && toInspectedKey(kv);
    },
    list(prefix = "") {
      const key = byteString(prefix, "list: the prefix");
      const rangeEnd = prefixEnd(key);
      const { kvs } = applyAsServer((core) => core.range({ key: key || "\0", rangeEnd }));
      return kvs.map(toInspectedKey);
    },
    get revision() {
      return applyAsServer((core) => core.revision);
    },
    leases: () =>
      applyAsServer((core) =>
        core.leases().map((id) => {
          const { grantedTtlSeconds, keys } = core.leaseTimeToLive(id, true);
          const remainingMs = core.leaseRemainingMs(id) ?? 0;
          return { id, grantedTtlSeconds, remainingMs, keys: keys.map(toUtf8) };
        }),
      ),
    watchers: () =>
      applyAsServer((core) =>
        core.watchers().map(({ stream, id, key, rangeEnd, startRevision, state }) => {
          return { stream, id, key: toUtf8(key), rangeEnd: toUtf8(rangeEnd), startRevision, state };
        }),
      ),
  };
}

/**
 * Converts a key to etcd-core's latin1 representation. Strings are encoded as UTF-8 first. `name`
 * appears in the error for any other type.
 */
export function byteString(key: string | Uint8Array, name: string): string {
  return Buffer.from(is.bytes(key, name) as string).toString("latin1");
}

/** Returns the range end for a prefix, or "\0" (unbounded) if no key sorts after it. */
function prefixEnd(prefix: string): string {
  const head = prefix.replace(/\xff+$/, "");
  if (head === "") return "\0";
  return head.slice(0, -1) + String.fromCharCode(head.charCodeAt(head.length - 1) + 1);
}

function toInspectedKey(kv: KeyValue): InspectedKey {
  const { createRevision, modRevision, version, lease } = kv;
  return {
    key: toUtf8(kv.key),
    value: toUtf8(kv.value),
    keyBytes: toBytes(kv.key),
    valueBytes: toBytes(kv.value),
    createRevision,
    modRevision,
    version,
    lease,
  };
}

function toUtf8(bytes: string): string {
  return toBytes(bytes).toString();
}
