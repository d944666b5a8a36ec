/**
 * The requests of etcd in the core's terms: the server converts the wire's snake_case, decimal strings and Buffers.
 *
 * A byte string has one character per byte (latin1), so that `<` on strings is byte order. A revision is a number (a
 * safe integer); a lease id is a bigint, because clients may choose any int64.
 */

/** Bytes as a string of the characters U+0000 to U+00FF. */
export type ByteString = string;

/** A lease id; 0n means "no lease". */
export type LeaseId = bigint;

/**
 * The zero lease id. On a key it means "no lease". In a grant request it lets the store choose an
 * id.
 */
export const noLease: LeaseId = 0n;

/** Whether and in which direction the records of a range are sorted. */
export type SortOrder = "none" | "ascend" | "descend";
/** What the records of a range are sorted by. */
export type SortTarget = "key" | "version" | "create" | "mod" | "value";

/**
 * The keys from `key` up to, but excluding, `rangeEnd`. An empty `rangeEnd` selects the single key
 * `key`, and "\0" means no upper bound.
 */
export interface KeyRange {
  readonly key: ByteString;
  readonly rangeEnd: ByteString;
}

/** Reads a range. */
export interface RangeRequest extends KeyRange {
  /** 0 or less: no limit. */
  readonly limit?: number;
  /** 0 or less: the current revision. */
  readonly revision?: number;
  /** The sort order. An unknown enum value is passed as a number, and is rejected. */
  readonly sortOrder?: SortOrder | number;
  readonly sortTarget?: SortTarget | number;
  readonly keysOnly?: boolean;
  readonly countOnly?: boolean;
  /** Bounds, inclusive; 0 for none. */
  readonly minModRevision?: number;
  readonly maxModRevision?: number;
  readonly minCreateRevision?: number;
  readonly maxCreateRevision?: number;
}

/** Writes a key. */
export interface PutRequest {
  readonly key: ByteString;
  readonly value: ByteString;
  /** The lease that the key is attached to from now on; by default none. */
  readonly lease?: LeaseId;
  /** Whether to return the previous record. */
  readonly prevKv?: boolean;
  /** Keeps the value as it is; `value` must be empty. */
  readonly ignoreValue?: boolean;
  /** Keeps the lease as it is; `lease` must be left out or 0n. */
  readonly ignoreLease?: boolean;
}

/** Deletes the keys of a range. */
export interface DeleteRangeRequest extends KeyRange {
  /** Whether to return the deleted records. */
  readonly prevKv?: boolean;
}

/** How the key must compare with the given value. */
export type CompareResult = "equal" | "greater" | "less" | "notEqual";

/**
 * The field that a compare checks on each key in its range. A missing operand is 0 or empty. An
 * unknown target is passed as a number, and always compares as equal.
 */
export type CompareTarget =
  | { readonly target: "version" | "create" | "mod"; readonly operand: number }
  | { readonly target: "value"; readonly operand: ByteString }
  | { readonly target: "lease"; readonly operand: LeaseId }
  | { readonly target: number };

/** A compare. A result that is unknown to etcd (a number) always holds. */
export type Compare = KeyRange & CompareTarget & { readonly result: CompareResult | number };

/** One operation of a transaction; "none" is an empty operation, which etcd refuses. */
export type RequestOp =
  | { readonly kind: "range"; readonly request: RangeRequest }
  | { readonly kind: "put"; readonly request: PutRequest }
  | { readonly kind: "deleteRange"; readonly request: DeleteRangeRequest }
  | { readonly kind: "txn"; readonly request: TxnRequest }
  | { readonly kind: "none" };

/** Runs the operations of `success` when all compares hold, those of `failure` otherwise. */
export interface TxnRequest {
  readonly compare: readonly Compare[];
  readonly success: readonly RequestOp[];
  readonly failure: readonly RequestOp[];
}

/** Watches a range. */
export interface WatchCreateRequest extends KeyRange {
  /**
   * The first revision to report, or 0 to start now. A negative revision is rejected as compacted.
   */
  readonly startRevision?: number;
  /** Whether to send progress notifications at intervals while nothing happens. */
  readonly progressNotify?: boolean;
  /** Events of this kind are not sent. */
  readonly withoutPuts?: boolean;
  readonly withoutDeletes?: boolean;
  /** Whether events contain the previous record. */
  readonly prevKv?: boolean;
  /** The watch id, which can be any int64. With 0, the stream assigns an id. */
  readonly watchId?: bigint;
  /** Whether large messages may be split. */
  readonly fragment?: boolean;
}

/** The kind of an alarm. A number is a kind that etcd has no name for but stores anyway. */
export type AlarmType = "noSpace" | "corrupt" | number;

/** Raises an alarm, disarms one, or lists the active ones. */
export interface AlarmRequest {
  readonly action: "get" | "activate" | "deactivate";
  /** The member concerned; ignored by `get`. */
  readonly memberId: bigint;
  /** The alarm type. If absent, `get` lists all alarms and the other actions do nothing. */
  readonly type?: AlarmType | undefined;
}
