/*
 * What a lesson draws of the mechanism behind a run. All times are milliseconds on the timeline. A
 * view for some time contains nothing that happens later, except deadlines that are already set.
 */

/** A timer that drains, drawn as a bar or a ring. */
export interface Countdown {
  readonly totalMs: number;
  /** Between 0 and `totalMs`. */
  readonly leftMs: number;
}

/** The client's own idea of its lease: one TTL from the latest keep-alive response. */
export interface SessionView extends Countdown {
  /**
   * `dead`: the client gave up, because no response came in time or etcd reported the lease as gone.
   * `closed`: the process stopped the keep-alives, exited or was killed.
   */
  readonly state: "alive" | "dead" | "closed";
  /** When the session entered this state. */
  readonly sinceMs: number;
  /** Why a dead session ended. */
  readonly reason?: "unanswered" | "expired";
}

/** A lease as etcd sees it. */
export interface LeaseView extends Countdown {
  /** The lease ID in hexadecimal, as in the timeline's events. */
  readonly id: string;
  /** `frozen`: etcd is stopped or has no leader, so nothing counts the lease down. */
  readonly state: "held" | "frozen" | "expired" | "revoked";
  /** The granted TTL. A reset adds an election timeout to it, so `leftMs` can be larger. */
  readonly ttlMs: number;
  /** When the lease entered this state. */
  readonly sinceMs: number;
  /** Set if a restarted etcd or a new raft leader reset the lease, and no renewal has followed. */
  readonly resetMs?: number;
  /** The key's place in its election or lock, from 1. Undefined if the lease has no key. */
  readonly place?: number;
  /** The key's create revision, which serves as a fencing token. It outlasts the key. */
  readonly revision?: number;
}

/** A keep-alive. The client's retries, two per second, are shown once per keep-alive interval. */
export interface KeepAliveView {
  readonly sentMs: number;
  /**
   * `lost`: it was due without a connection, or got no response before the client retried.
   * `refused`: etcd responded that the lease is gone.
   */
  readonly state: "sent" | "answered" | "lost" | "refused";
}

/** The connection to etcd as the client sees it. A partition leaves it `connected`. */
export interface ConnectionView {
  /** `closed` also covers a broken connection that the client has not redialed yet. */
  readonly state: "connected" | "connecting" | "backoff" | "closed";
  /** When the connection entered this state. Failed attempts do not restart a `backoff`. */
  readonly sinceMs: number;
  /** The wait before the next attempt. Only set in the state `backoff`. */
  readonly backoff?: Countdown;
}

/** How one attempt of lnd's leader check ended. */
export interface LeaderCheckResult {
  readonly atMs: number;
  readonly outcome: "leader" | "notLeader" | "timeout" | "error";
}

/** lnd's leader check. */
export interface LeaderCheckView {
  /**
   * `off`: the node does not serve yet, the check is disabled, or the process has stopped it.
   * `waiting`: for the next check or attempt. `checking`: for etcd's response.
   * `failed`: the last attempt failed, so the node shuts down.
   */
  readonly state: "off" | "waiting" | "checking" | "failed";
  /** The time until the next attempt while `waiting`, and until the timeout while `checking`. */
  readonly timer?: Countdown;
  /** The latest result, which may be from before a restart. */
  readonly last?: LeaderCheckResult;
}

/** A node's latest graceful shutdown, which may be from before a restart. */
export interface ShutdownView {
  readonly cause: "leaderCheck" | "signal";
  readonly startMs: number;
  /** Undefined while the node is still shutting down. */
  readonly endMs?: number;
}

/** A watch on a key. */
export interface WatchView {
  readonly key: string;
  /** The node or client that owns the key, if the key belongs to an election or a lock. */
  readonly target?: string;
  /** `fired`: the key's deletion woke the watcher. `broken`: the stream has no connection. */
  readonly state: "watching" | "fired" | "broken";
  /** When the watch entered this state. */
  readonly sinceMs: number;
}

/** An lnd node or one of a scenario's etcd clients. */
export interface ParticipantView {
  readonly name: string;
  /** The latest session. Undefined before the first. */
  readonly session: SessionView | undefined;
  /** The lease of that session. */
  readonly lease: LeaseView | undefined;
  /** The leases of earlier sessions that etcd still holds, oldest first. */
  readonly staleLeases: readonly LeaseView[];
  /** The latest session's last few keep-alives, oldest first. */
  readonly keepAlives: readonly KeepAliveView[];
  /** The connection that carries the session or, without a session, the latest one. */
  readonly connection: ConnectionView | undefined;
  /** Undefined for an etcd client. */
  readonly leaderCheck: LeaderCheckView | undefined;
  readonly shutdown: ShutdownView | undefined;
  /** The open watches, and one that fired if no other has replaced it. */
  readonly watches: readonly WatchView[];
}

/** A key in an election or a lock. */
export interface QueueEntryView {
  readonly owner: string;
  /** The election's prefix or the lock's name. */
  readonly queue: string;
  readonly lease: LeaseView;
  /** Whether the key was left behind by an earlier session of its owner. */
  readonly isStale: boolean;
}

/** An entry of a member's raft log. */
export interface LogEntryView {
  readonly index: number;
  readonly term: number;
  /** Who sent the request. */
  readonly client: string;
  /** What the entry does, such as `put price = 12`. */
  readonly label: string;
  /** `discarded`: a new leader overwrote the entry before it was committed. */
  readonly state: "uncommitted" | "committed" | "discarded";
  /** When the entry entered this state on this member. */
  readonly sinceMs: number;
}

/** A member's raft log. */
export interface MemberLogView {
  readonly member: string;
  /** The last few entries that clients proposed, oldest first. */
  readonly entries: readonly LogEntryView[];
}

/** A candidate's latest request for one member's vote or pre-vote. */
export interface VoteView {
  readonly candidate: string;
  readonly voter: string;
  /** A request stays `sent` if it never arrives, and `received` if the voter ignores it. */
  readonly state: "sent" | "received" | "granted" | "rejected";
  /** When the request entered this state. */
  readonly atMs: number;
}

/** The mechanism at one time. */
export interface MechanismView {
  readonly atMs: number;
  /** In the order of their names. */
  readonly participants: readonly ParticipantView[];
  /** The keys of all elections and locks, oldest first. */
  readonly queue: readonly QueueEntryView[];
  /** Empty for a single-member etcd. */
  readonly logs: readonly MemberLogView[];
  /** Includes those of elections that are over. */
  readonly votes: readonly VoteView[];
  /** The keep-alive interval, a third of the latest session's TTL. Undefined before the first. */
  readonly keepAliveEveryMs: number | undefined;
}

/** A straight piece of a countdown's graph. A gap between two pieces means that nothing counted. */
export interface Ramp {
  readonly startMs: number;
  readonly endMs: number;
  readonly startLeftMs: number;
  readonly endLeftMs: number;
  /** Why the piece begins. `reset`: etcd restarted, or elected a new raft leader. */
  readonly cause: "granted" | "renewed" | "reset" | "resumed";
}

/** A period that lasts until `endMs`, or is still going on at the end of the series. */
export interface Period {
  readonly startMs: number;
  readonly endMs: number;
}

/** One participant's history, for the lanes of the timeline. Each list is in order of time. */
export interface ParticipantSeries {
  /** The largest value of any ramp, for the vertical scale. */
  readonly maxLeftMs: number;
  readonly session: readonly Ramp[];
  /** The lease of whichever session was the latest. */
  readonly lease: readonly Ramp[];
  readonly keepAlives: readonly KeepAliveView[];
  readonly leaderChecks: readonly LeaderCheckResult[];
  readonly backoffs: readonly Period[];
  readonly shutdowns: readonly Period[];
}

/** A run's mechanism, which can be read at any time. */
export interface Mechanism {
  at(atMs: number): MechanismView;
  /** Returns a participant's history up to `untilMs`. It is empty for an unknown name. */
  series(name: string, untilMs: number): ParticipantSeries;
}
