import type { LeaderCheckOutcome } from "@leaderlab/lnd-node";

/*
 * The records of a run's trace. Times are milliseconds on the timeline, `owner` is a node or one of
 * a scenario's etcd clients, and `lease` is a lease ID in hexadecimal.
 */

/** A client's session began, got a keep-alive response, or ended. */
interface SessionChange {
  readonly kind: "session";
  readonly owner: string;
  readonly lease: string;
  readonly connection: number;
  readonly change: "opened" | "renewed" | "stopped" | "expired" | "unanswered";
  /** When the client gives up unless a response arrives. */
  readonly deadlineMs: number;
}

/** The state of the keep-alive that was sent at `sentMs`. A later record may update it. */
interface KeepAliveChange {
  readonly kind: "keepAlive";
  readonly owner: string;
  readonly lease: string;
  readonly sentMs: number;
  readonly state: "sent" | "answered" | "lost" | "refused";
}

/** The state of a connection to etcd. Of a node's connections, only the elector's is traced. */
interface ConnectionChange {
  readonly kind: "connection";
  readonly owner: string;
  readonly connection: number;
  readonly state: "connecting" | "connected" | "backoff" | "disconnected" | "closed";
  /** When the backoff ends. */
  readonly retryMs?: number;
}

/** A watch was confirmed, delivered a put or a deletion, broke, or was closed by its client. */
interface WatchChange {
  readonly kind: "watch";
  readonly owner: string;
  readonly connection: number;
  readonly key: string;
  readonly change: "confirmed" | "put" | "delete" | "broken" | "closed";
}

/** The state of a node's leader check. */
interface LeaderCheckChange {
  readonly kind: "leaderCheck";
  readonly owner: string;
  readonly state: "waiting" | "checking" | "failed" | "off";
  /** When the wait ends, or the attempt times out. */
  readonly dueMs?: number;
  /** How the attempt that just finished went. */
  readonly outcome?: LeaderCheckOutcome;
}

/** A lease's deadline in etcd changed, or the lease ended. */
interface LeaseChange {
  readonly kind: "lease";
  readonly lease: string;
  /**
   * `frozen`: etcd stopped or lost its leader. After that, the lease is `reset` to its full TTL plus
   * an election timeout, or `resumed` if the same leader was only paused.
   */
  readonly change: "granted" | "renewed" | "frozen" | "reset" | "resumed" | "expired" | "revoked";
  readonly ttlMs: number;
  /** The latest deadline that etcd had for the lease. */
  readonly expiresMs: number;
}

/** A key with a lease was created or deleted. */
interface KeyChange {
  readonly kind: "key";
  readonly lease: string;
  readonly key: string;
  readonly createRevision: number;
  readonly exists: boolean;
}

/** The state of an entry in one member's raft log. Only requests on traced connections appear. */
interface LogEntryChange {
  readonly kind: "logEntry";
  readonly member: string;
  readonly index: number;
  readonly term: number;
  /** Who sent the request. */
  readonly client: string;
  readonly label: string;
  readonly state: "uncommitted" | "committed" | "discarded";
}

/** A request stays `sent` if it never arrives, and `received` if the voter ignores it. */
export type VoteState = "sent" | "received" | "granted" | "rejected";

/** The state of a candidate's latest request for one member's vote or pre-vote. */
interface VoteChange {
  readonly kind: "vote";
  readonly candidate: string;
  readonly voter: string;
  readonly state: VoteState;
}

/** A trace record without its time. */
export type TraceChange =
  | SessionChange
  | KeepAliveChange
  | ConnectionChange
  | WatchChange
  | LeaderCheckChange
  | LeaseChange
  | KeyChange
  | LogEntryChange
  | VoteChange
  /** The trace reached its limit, so nothing is known after this record. */
  | { readonly kind: "truncated" };

/** One record of a run's trace. */
export type TraceRecord = TraceChange & { readonly atMs: number };

/** Where the parts of a tracer write their records. */
export interface TraceWriter {
  /** The current time on the timeline. */
  now(): number;
  write(change: TraceChange): void;
}
