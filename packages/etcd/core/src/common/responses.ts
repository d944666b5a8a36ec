import type { ByteString, LeaseId } from "./requests.ts";

/** One version of a key. It is immutable, because the history, watchers and responses share it. */
export interface KeyValue {
  readonly key: ByteString;
  readonly value: ByteString;
  readonly createRevision: number;
  readonly modRevision: number;
  /** The number of changes since creation: 1 on creation. */
  readonly version: number;
  readonly lease: LeaseId;
}

/** The records of a range. */
export interface RangeResponse {
  /** The store's revision when the request was applied (in a transaction: including its own writes). */
  readonly revision: number;
  readonly kvs: readonly KeyValue[];
  /** Whether the limit left records out. */
  readonly more: boolean;
  /** The number of keys in the range, ignoring the limit and the revision filters. */
  readonly count: number;
}

/** The result of a put. */
export interface PutResponse {
  readonly revision: number;
  /** The previous record, if requested and present. */
  readonly prevKv?: KeyValue;
}

/** The result of a range deletion. */
export interface DeleteRangeResponse {
  /** The store's current revision, also when nothing was deleted. */
  readonly revision: number;
  /** The number of deleted keys. */
  readonly deleted: number;
  /** Empty unless requested. */
  readonly prevKvs: readonly KeyValue[];
}

/** The result of a transaction. */
export interface TxnResponse {
  /** 0 for a nested transaction, whose header etcd leaves empty. */
  readonly revision: number;
  /** Whether all compares held. */
  readonly succeeded: boolean;
  /** One for each operation that ran, in order. */
  readonly responses: readonly ResponseOp[];
}

/** The response to one operation of a transaction. */
export type ResponseOp =
  | { readonly kind: "range"; readonly response: RangeResponse }
  | { readonly kind: "put"; readonly response: PutResponse }
  | { readonly kind: "deleteRange"; readonly response: DeleteRangeResponse }
  | { readonly kind: "txn"; readonly response: TxnResponse };

/** The result of a lease grant. */
export interface LeaseGrantResponse {
  readonly id: LeaseId;
  /** The granted TTL: at least the minimum. */
  readonly ttlSeconds: number;
}

/** A lease's remaining TTL. */
export interface LeaseTimeToLiveResponse {
  readonly id: LeaseId;
  /** Whole seconds left; -1 for a lease that does not exist. */
  readonly ttlSeconds: number;
  /** The granted TTL; 0 for a lease that does not exist. */
  readonly grantedTtlSeconds: number;
  /** Empty unless requested. */
  readonly keys: readonly ByteString[];
}

/** A change, as sent to a watcher. A delete's `kv` contains only the key and the revision of the deletion. */
export interface WatchEvent {
  readonly type: "put" | "delete";
  readonly kv: KeyValue;
  readonly prevKv?: KeyValue;
}

/** One message on a watch stream; etcd's WatchResponse without its cluster and member ids. */
export interface WatchResponse {
  /** For the header: the store's revision when the message was created; 0 where etcd sends none. */
  readonly revision: number;
  /** The watcher's id, or -1n if the message is not for a specific watcher. */
  readonly watchId: bigint;
  readonly created?: boolean;
  readonly canceled?: boolean;
  readonly cancelReason?: string;
  readonly compactRevision?: number;
  /** More parts of the same revision follow. */
  readonly fragment?: boolean;
  readonly events: readonly WatchEvent[];
}
