import type { Bytes } from "./bytes.ts";

/**
 * The etcd client that elections, locks and lnd's database need. Keys and values are bytes (`toBytes` converts text); a
 * revision is a number (a safe integer); a lease id is a bigint, because etcd uses any int64. The shapes are those of
 * etcd-core's requests, with bytes for its byte strings.
 *
 * Every method makes one attempt and never retries; it rejects with an EtcdClientError, or with the signal's reason
 * when the signal aborts first. After either it is unknown whether a write took place, unless the error says `notSent`.
 */
export interface EtcdClient {
  get(request: RangeRequest, signal?: AbortSignal): Promise<RangeResult>;
  txn(request: TxnRequest, signal?: AbortSignal): Promise<TxnResult>;
  deleteRange(range: KeyRange, signal?: AbortSignal): Promise<DeleteRangeResult>;
  /**
   * Changes to the keys of a range from a revision on (0: from now on). The first result confirms the watch and has no
   * events; each later one has the changes of one or more revisions, complete and in order. The iteration throws when
   * the stream breaks or etcd cancels the watch (`isCompacted` recognises a compacted revision), and throws the
   * signal's reason on abort. Leaving the iteration closes the stream.
   */
  watch(range: KeyRange, startRevision: number, signal: AbortSignal): AsyncIterable<WatchResult>;
  /** Grants a lease of at least `ttlSeconds`; etcd chooses the id. */
  grant(ttlSeconds: number, signal?: AbortSignal): Promise<Lease>;
  /** Opens a keep-alive stream for a lease. Nothing is sent before the first `send`. */
  keepAlive(lease: LeaseId, signal: AbortSignal): KeepAliveStream;
  /** Ends a lease and deletes its keys. */
  revoke(lease: LeaseId, signal?: AbortSignal): Promise<void>;
  /**
   * A callback-based variant of `watch`, which avoids a promise per message and an AbortSignal per
   * stream.
   */
  openWatch?(
    range: KeyRange,
    startRevision: number,
    listener: StreamListener<WatchResult>,
  ): CallbackStream;
  /** A callback-based variant of `keepAlive`. */
  openKeepAlive?(lease: LeaseId, listener: StreamListener<KeepAlive>): CallbackKeepAlive;
}

/**
 * Receives the messages of a stream. Both methods may return `nothingSettled`, like a timer
 * callback.
 */
export interface StreamListener<T> {
  onMessage(message: T): unknown;
  /**
   * Reports the error that ended the stream. It is never called synchronously on open, or after
   * `close`.
   */
  onEnd(error: unknown): unknown;
}

/** A stream that delivers its messages to a StreamListener. */
export interface CallbackStream {
  /** Closes the stream. The listener is not called again. */
  close(): void;
}

/** A keep-alive stream that delivers its responses to a StreamListener. */
export interface CallbackKeepAlive extends CallbackStream {
  /**
   * Sends a keep-alive, unless the stream is closed. The response may be delivered synchronously.
   * May return `nothingSettled`, like a timer callback.
   */
  send(): unknown;
}

/** A lease id; 0n means "no lease". */
export type LeaseId = bigint;

/** One key (`rangeEnd` absent), all from `key` on (`rangeEnd` a zero byte), or those from `key` up to `rangeEnd`. */
export interface KeyRange {
  readonly key: Bytes;
  readonly rangeEnd?: Bytes;
}

export interface RangeRequest extends KeyRange {
  /** Absent or 0: no limit. */
  readonly limit?: number;
  /** Absent or 0: the current revision. */
  readonly revision?: number;
  readonly serializable?: boolean;
  /** Absent: by key, which is what etcd's clients send for "ascending by key". */
  readonly sortOrder?: "ascend" | "descend";
  readonly sortTarget?: SortTarget;
  /** Only keys created up to this revision; absent or 0: all. */
  readonly maxCreateRevision?: number;
}

/** The sort key of a range. */
export type SortTarget = "key" | "version" | "create" | "mod" | "value";

export interface PutRequest {
  readonly key: Bytes;
  readonly value: Bytes;
  readonly lease?: LeaseId;
}

/** A condition on a key; for a missing key all three fields are 0. */
export interface Compare {
  readonly key: Bytes;
  readonly target: "create" | "mod" | "version";
  readonly result: "equal" | "greater" | "less" | "notEqual";
  readonly operand: number;
}

export type RequestOp =
  | { readonly kind: "range"; readonly request: RangeRequest }
  | { readonly kind: "put"; readonly request: PutRequest }
  | { readonly kind: "deleteRange"; readonly request: KeyRange };

/** Runs `success` when every compare holds, else `failure`; everything at one revision. */
export interface TxnRequest {
  readonly compare: readonly Compare[];
  readonly success: readonly RequestOp[];
  readonly failure: readonly RequestOp[];
}

/** A key and its value at one revision. */
export interface KeyValue {
  readonly key: Bytes;
  readonly value: Bytes;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
  readonly lease: LeaseId;
}

export interface RangeResult {
  /** The store's revision when the request was applied: etcd's header.revision. */
  readonly revision: number;
  readonly kvs: readonly KeyValue[];
  /** Whether `limit` left keys out. */
  readonly more: boolean;
  /** How many keys the range contains, regardless of the limit. */
  readonly count: number;
}

export interface DeleteRangeResult {
  readonly revision: number;
  readonly deleted: number;
}

export interface TxnResult {
  readonly revision: number;
  /** Whether the compares held. */
  readonly succeeded: boolean;
  /** One response for each operation that ran, in order. */
  readonly responses: readonly ResponseOp[];
}

export type ResponseOp =
  | { readonly kind: "range"; readonly response: RangeResult }
  | { readonly kind: "put"; readonly response: { readonly revision: number } }
  | { readonly kind: "deleteRange"; readonly response: DeleteRangeResult };

/** A change. A delete's `kv` has the key and, as `modRevision`, the revision of the deletion. */
export interface WatchEvent {
  readonly type: "put" | "delete";
  readonly kv: KeyValue;
}

export interface WatchResult {
  /** The store's revision when the result was created. */
  readonly revision: number;
  /** True on the first result of a stream, which confirms the watch. */
  readonly created: boolean;
  readonly events: readonly WatchEvent[];
}

/** A lease as etcd granted it. */
export interface Lease {
  readonly id: LeaseId;
  /** The granted TTL: etcd raises short ones to its minimum. */
  readonly ttlSeconds: number;
}

/** The response to a keep-alive; 0 seconds: the lease is gone. */
export interface KeepAlive {
  readonly ttlSeconds: number;
}

/**
 * A keep-alive stream: `send` sends a request, responses are iterated. The two are separate because a Go client sends
 * again every 500 ms while a response is missing. The iteration throws when the stream breaks, and throws the signal's
 * reason on abort. Leaving it closes the stream.
 */
export interface KeepAliveStream extends AsyncIterable<KeepAlive> {
  /** Sends a keep-alive; has no effect on a closed stream. */
  send(): void;
  /** @deprecated Nothing calls it: see `EtcdClient.openKeepAlive`. */
  hear?(onAnswer: (answer: KeepAlive) => unknown): Promise<never>;
}
