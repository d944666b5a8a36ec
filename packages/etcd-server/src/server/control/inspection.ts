import type { KeyValue, WatcherFacts } from "@leaderlab/etcd-core";
import { toBytes } from "../../common/wire.ts";
import type { Store } from "../../storage/store.ts";

/** A key, for inspection. */
export interface InspectedKey {
  /** Key and value decoded as UTF-8; `keyBytes` and `valueBytes` are exact. */
  readonly key: string;
  readonly value: string;
  readonly keyBytes: Buffer;
  readonly valueBytes: Buffer;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
  /** 0n: no lease. */
  readonly lease: bigint;
}

/** A lease, for inspection. */
export interface InspectedLease {
  readonly id: bigint;
  readonly grantedTtlSeconds: number;
  /** The remaining time on the server's clock. */
  readonly remainingMs: number;
  /** The attached keys, ascending, decoded as UTF-8. */
  readonly keys: readonly string[];
}

/** A watcher, for inspection. */
export interface InspectedWatcher {
  /** The number of its watch stream since the start; the id is unique within the stream. */
  readonly stream: number;
  readonly id: bigint;
  /** Decoded as UTF-8. */
  readonly key: string;
  /** Empty: a single key; `"\0"`: every key from `key` on. */
  readonly rangeEnd: string;
  /** 0: from its creation on. */
  readonly startRevision: number;
  /** Whether it is up to date, catching up, or lost its history to a compaction. */
  readonly state: WatcherFacts["state"];
}

/** Direct access to a store: shows what a client would see now, without being recorded. */
export interface Inspection {
  /** Undefined for a missing key. */
  get(key: string | Uint8Array): InspectedKey | undefined;
  /** Every key with this prefix, ascending; by default all keys. */
  list(prefix?: string | Uint8Array): readonly InspectedKey[];
  /** The newest revision; 1 while nothing was written. */
  readonly revision: number;
  /** The one that expires first at the front. */
  leases(): readonly InspectedLease[];
  watchers(): readonly InspectedWatcher[];
}

/** Looks into this store. */
export function createInspection({ applyAsServer }: Pick<Store, "applyAsServer">): Inspection {
  return {
    get(key) {
      const request = { key: byteString(key), rangeEnd: "" };
      const [kv] = applyAsServer((core) => core.range(request)).kvs;
      return kv && inspectedKey(kv);
    },
    list(prefix = "") {
      const key = byteString(prefix);
      const rangeEnd = prefixEnd(key);
      const { kvs } = applyAsServer((core) => core.range({ key: key || "\0", rangeEnd }));
      return kvs.map(inspectedKey);
    },
    get revision() {
      return applyAsServer((core) => core.revision);
    },
    leases: () =>
      applyAsServer((core) =>
        core.leases().map((id) => {
          const { grantedTtlSeconds, keys } = core.leaseTimeToLive(id, true);
          const remainingMs = core.leaseRemainingMs(id) ?? 0;
          return { id, grantedTtlSeconds, remainingMs, keys: keys.map(text) };
        }),
      ),
    watchers: () =>
      applyAsServer((core) =>
        core.watchers().map(({ stream, id, key, rangeEnd, startRevision, state }) => {
          return { stream, id, key: text(key), rangeEnd: text(rangeEnd), startRevision, state };
        }),
      ),
  };
}

/** Converts a key for the core: text becomes UTF-8. */
export function byteString(key: string | Uint8Array): string {
  return Buffer.from(key as string).toString("latin1");
}

/** The end of the range of keys with a prefix; "\0", which means no end, when no key is larger. */
function prefixEnd(prefix: string): string {
  const head = prefix.replace(/\xff+$/, "");
  if (head === "") return "\0";
  return head.slice(0, -1) + String.fromCharCode(head.charCodeAt(head.length - 1) + 1);
}

function inspectedKey(kv: KeyValue): InspectedKey {
  const { createRevision, modRevision, version, lease } = kv;
  return {
    key: text(kv.key),
    value: text(kv.value),
    keyBytes: toBytes(kv.key),
    valueBytes: toBytes(kv.value),
    createRevision,
    modRevision,
    version,
    lease,
  };
}

function text(bytes: string): string {
  return toBytes(bytes).toString();
}
