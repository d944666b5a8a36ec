import type { Admission } from "./alarm/admission.ts";
import type { Alarm } from "./alarm/alarm-store.ts";
import type { Access } from "./auth/access.ts";
import type { Auth, AuthOperation } from "./auth/auth.ts";
import type { OnLoginsEnd } from "./auth/auth-store.ts";
import type { OnLogin } from "./auth/guarded-auth.ts";
import type { KvHash } from "./backend/kv-hash.ts";
import type { ClusterVersion } from "./cluster/cluster-version.ts";
import type { Member } from "./cluster/member.ts";
import type { Membership } from "./cluster/membership.ts";
import type {
  AlarmRequest,
  DeleteRangeRequest,
  LeaseId,
  PutRequest,
  RangeRequest,
  TxnRequest,
} from "./common/requests.ts";
import type {
  DeleteRangeResponse,
  LeaseGrantResponse,
  LeaseTimeToLiveResponse,
  PutResponse,
  RangeResponse,
  TxnResponse,
} from "./common/responses.ts";
import type { EtcdTotals } from "./common/store-counters.ts";
import type { LeaseCounter } from "./lease/lease.ts";
import type { EtcdState } from "./state.ts";
import type { Outbox, WatchStream } from "./watch/watch-stream.ts";
import type { WatcherFacts } from "./watch/watcher.ts";

/** Sizes of everything in the store, for metrics and tests. */
export interface EtcdCounts {
  /** Existing keys. */
  readonly keys: number;
  /** Stored records: every version that is not compacted, including deletions. */
  readonly records: number;
  /** Bytes of keys and values in these records. */
  readonly recordBytes: number;
  /** Revisions whose changes can still be sent to watchers. */
  readonly revisions: number;
  readonly leases: number;
  readonly watchStreams: number;
  readonly watchers: number;
  /** Watchers that have not received everything yet. */
  readonly unsyncedWatchers: number;
}

/**
 * etcd as a state machine. Its inputs are requests and the current time, and its outputs are
 * responses and watch messages. No method blocks or reads a clock. A rejected request throws an
 * `EtcdError` and has no effect.
 *
 * The caller must call `advance` with the current time before each request, and whenever
 * `nextDeadline` is reached.
 */
export interface Etcd {
  /** The newest revision; 1 while nothing was written. */
  readonly revision: number;
  /** Reads below this revision are refused; -1 before the first compaction. */
  readonly compactRevision: number;
  /**
   * The number of requests that went through the log, or would have in a cluster: every well-formed
   * put, delete, write transaction, grant, revoke, expiry and compaction, even if it was then
   * rejected. etcd's raft index is this plus the 4 entries that a new member starts with.
   */
  readonly proposals: number;
  readonly counts: EtcdCounts;
  readonly totals: EtcdTotals;
  /**
   * The size that etcd's database file would have after the same requests, in multiples of 4096.
   */
  readonly sizeBytes: number;
  /** The part of `sizeBytes` that is in use. */
  readonly sizeInUseBytes: number;
  /** The size limit; negative: no limit. */
  readonly quotaBytes: number;
  /** The alarms that are active. */
  readonly alarms: readonly Alarm[];
  readonly members: Membership;
  readonly clusterVersion: ClusterVersion;
  /** Users, roles and permissions. */
  readonly auth: Auth;
  /** What the current caller may do; `access.as` sets the caller. */
  readonly access: Pick<
    Access,
    "as" | "requireLogin" | "requireRoot" | "requireReadLease" | "requireWriteLease"
  >;

  /** Reads keys. Throws `emptyKey`, `invalidSortOption`, `futureRevision` and `compacted`. */
  range(request: RangeRequest): RangeResponse;
  /**
   * Writes a key. Throws `emptyKey`, `valueProvided`, `leaseProvided`, `leaseNotFound`,
   * `keyNotFound`, or `noSpace` if the write would exceed the quota. All writes throw `noSpace` or
   * `corrupt` while the corresponding alarm is active, except that deletions, revocations and
   * compactions ignore a NOSPACE alarm.
   */
  put(request: PutRequest): PutResponse;
  /**
   * Deletes the keys in a range. The revision increases only if a key was deleted. Throws
   * `emptyKey`.
   */
  deleteRange(request: DeleteRangeRequest): DeleteRangeResponse;
  /**
   * Runs a transaction completely or not at all. Throws `tooManyOps`, `duplicateKey`, `keyNotFound` (also for an empty
   * operation), and what its operations throw.
   */
  txn(request: TxnRequest): TxnResponse;
  /** Discards the history below a revision. Throws `compacted` and `futureRevision`. */
  compact(revision: number): { readonly revision: number };

  /**
   * Grants a lease; an id of 0n lets the store choose. Throws `leaseTtlTooLarge` and `leaseExists`.
   */
  leaseGrant(id: LeaseId, ttlSeconds: number): LeaseGrantResponse;
  /**
   * Revokes a lease and deletes its keys in one revision, in ascending order. Throws
   * `leaseNotFound`. A server passes `origin` for a client's request, so that a wrapper can tell it
   * from the revocation of an expired lease. It has no other effect.
   */
  leaseRevoke(id: LeaseId, origin?: "client"): void;
  /** Renews a lease and returns its TTL in seconds; 0 for a lease that does not exist. */
  leaseKeepAlive(id: LeaseId): number;
  /** Returns a lease's remaining TTL, which is -1 if it does not exist. */
  leaseTimeToLive(id: LeaseId, withKeys: boolean): LeaseTimeToLiveResponse;
  /** Lists all leases in order of expiry. */
  leases(): LeaseId[];
  /**
   * Returns a lease's remaining time in fractional milliseconds, or undefined if it does not exist.
   */
  leaseRemainingMs(id: LeaseId): number | undefined;

  /** Raises, disarms or lists alarms. Returns the affected or listed alarms. */
  alarm(request: AlarmRequest): readonly Alarm[];
  /**
   * Returns the hash of the history up to `revision` (0 means the current revision). It matches the
   * hash from a real etcd with the same history. Reads the whole history. Throws `compacted` or
   * `futureRevision`.
   */
  hashKv(revision: number): KvHash;
  /** Releases the space that compaction freed: `sizeBytes` goes down to what is in use. */
  defragment(): void;

  /** The whole state as plain values. Costs as much as reading all of it. */
  exportState(): EtcdState;
  /**
   * Replaces the whole state with an exported state. Leases keep their remaining TTL. Throws an
   * Error, and changes nothing, if a watch stream is open or the state is inconsistent.
   */
  importState(state: EtcdState): void;

  /** Opens a watch stream whose messages go to the outbox. */
  openWatchStream(outbox: Outbox): WatchStream;
  /** Lists all watchers, grouped by stream, oldest first. */
  watchers(): readonly WatcherFacts[];

  /**
   * Sets the current time in milliseconds and runs the work that is due: it expires leases, frees
   * compacted history, sends progress notifications and catches up unsynced watchers. Each call
   * does a bounded amount of work. If work remains, `nextDeadline` returns the current time. Throws
   * an Error if time goes backwards.
   */
  advance(nowMs: number): void;
  /** When `advance` next has something to do, never in the past; undefined when nothing is pending. */
  nextDeadline(): number | undefined;
}

/**
 * The store of a cluster member. It does not expire leases itself: the leader tracks them and
 * proposes their revocation.
 */
export interface ReplicatedEtcd extends Etcd {
  readonly leaseCounter: LeaseCounter;
  /**
   * Replaces the state with a newer snapshot of the same cluster. Watchers receive the events that
   * they missed.
   */
  catchUpWith(state: EtcdState): void;
}

/** What `createEtcd` returns: a store that can also serve as a replica. */
export interface MemberStore extends ReplicatedEtcd {
  /** The checks that precede a proposal. A standalone store runs them as part of each request. */
  readonly admission: Admission;
}

/** An operation of the store that may take time, by etcd's name. */
export type EtcdOperation =
  | "Range"
  | "Put"
  | "DeleteRange"
  | "Txn"
  | "Compaction"
  | "LeaseGrant"
  | "LeaseRevoke"
  | "Alarm"
  | "HashKV"
  | "Defragment"
  | AuthOperation;

/** Options of a store; the defaults are etcd's. */
export interface EtcdOptions {
  /** The start time, on the clock that `advance` uses. Default 0. */
  readonly nowMs?: number;
  /** Limit on the operations or compares in each list of a transaction. Default 128. */
  readonly maxTxnOps?: number;
  /** A shorter TTL is raised to this. Default 2, which results from an election timeout of 1 s. */
  readonly minLeaseTtlSeconds?: number;
  /**
   * Generates a lease id when the client does not supply one. Only the lowest 63 bits are used, and
   * the function is called again if the id is in use. By default, ids derive from the member id and
   * the start time, as in etcd.
   */
  readonly nextLeaseId?: () => LeaseId;
  /**
   * The backend quota in bytes. Writes are rejected once etcd's database file would exceed it.
   * Default (or 0): 2 GiB. A negative value disables the quota.
   */
  readonly quotaBytes?: number;
  /**
   * The memory limit for keys, values, leases and their history, in bytes. Writes beyond it fail
   * with `noSpace`. It also caps `quotaBytes`. Default: no limit.
   */
  readonly maxMemoryBytes?: number;
  /** The member that owns this store. Default: a member with id 1 and no URLs. */
  readonly member?: Member;
  /**
   * The other members of the cluster. If set, the store is a replica whose state depends only on
   * the requests that it applies: it expires no lease, changes no cluster version and rejects no
   * write because of its quota.
   */
  readonly peers?: readonly Member[];
  /** How many members may be learners. Default 1. */
  readonly maxLearners?: number;
  /**
   * Called when a write exceeds the quota. By default a standalone store raises the NOSPACE alarm
   * and a replica does nothing, since its alarm must go through the log.
   */
  readonly onFull?: () => void;
  /**
   * The interval of progress notifications for idle watchers that request them. Default: 10
   * minutes.
   */
  readonly watchProgressIntervalMs?: number;
  /** Runs the work of each operation, so that its time can be measured. Must return or throw what the work does. */
  readonly meter?: <R>(operation: EtcdOperation, work: () => R) => R;
  /**
   * For a watcher that accepts fragments, a message stays below this many bytes on the wire, unless a single event is
   * larger. Default 2 MiB: etcd's 1.5 MiB for a request plus 512 KiB.
   */
  readonly maxWatchResponseBytes?: number;
  /**
   * Called when a user's tokens become invalid (password changed, user deleted), or with undefined
   * when all do (auth disabled, state imported).
   */
  readonly onLoginsEnd?: OnLoginsEnd;
  /** Called when a user logs in with a token secret that every member must store. */
  readonly onLogin?: OnLogin;
}
