import type { MemberId, Proposal, RaftEntry } from "./entry.ts";
import type { Snapshot } from "./snapshot.ts";

interface MessageHeader {
  readonly from: MemberId;
  readonly to: MemberId;
  /**
   * The sender's term, or in a (pre-)vote the term of the election. It is 0 in messages forwarded
   * to a leader, which belong to no term.
   */
  readonly term: number;
  /** The size of the entries or the snapshot in bytes, excluding the message header. */
  readonly bytes: number;
}

/**
 * Carries the entries after `index`, whose term is `logTerm`. Without entries it only announces the
 * commit index.
 */
export interface AppendMessage<Data> extends MessageHeader {
  readonly kind: "append";
  readonly index: number;
  readonly logTerm: number;
  readonly entries: readonly RaftEntry<Data>[];
  readonly commit: number;
}

/**
 * Confirms that the log matches the leader's up to `index`. If `reject` is set, it differs there
 * and may match up to `hint`.
 */
export interface AppendResponse extends MessageHeader {
  readonly kind: "appendResponse";
  readonly index: number;
  readonly reject: boolean;
  readonly hint: number;
  /** The term of the entry at `hint`, 0 when it is not known. */
  readonly logTerm: number;
}

/**
 * Requests a vote, citing the candidate's last entry. A pre-vote only asks whether it would be
 * granted.
 */
export interface VoteMessage extends MessageHeader {
  readonly kind: "vote" | "preVote";
  readonly index: number;
  readonly logTerm: number;
  /** Set for a leadership transfer, in which members vote even if they have a current leader. */
  readonly isTransfer: boolean;
}

export interface VoteResponse extends MessageHeader {
  readonly kind: "voteResponse" | "preVoteResponse";
  readonly reject: boolean;
}

/** Sent by the leader at each heartbeat interval to assert its leadership. */
export interface Heartbeat extends MessageHeader {
  readonly kind: "heartbeat";
  readonly commit: number;
  /** The context of the newest pending read. A response confirms that read and all earlier ones. */
  readonly context: unknown;
}

export interface HeartbeatResponse extends MessageHeader {
  readonly kind: "heartbeatResponse";
  readonly context: unknown;
}

/**
 * Sent to a member that needs compacted entries. The application may substitute a newer snapshot.
 */
export interface SnapshotMessage<State> extends MessageHeader {
  readonly kind: "snapshot";
  readonly snapshot: Snapshot<State>;
}

/** A proposal that a follower forwards to its leader, once. */
export interface ProposeMessage<Data> extends MessageHeader {
  readonly kind: "propose";
  readonly proposal: Proposal<Data>;
}

/** A read that a follower forwards to its leader. */
export interface ReadIndexMessage extends MessageHeader {
  readonly kind: "readIndex";
  readonly context: unknown;
}

export interface ReadIndexResponse extends MessageHeader {
  readonly kind: "readIndexResponse";
  readonly index: number;
  readonly context: unknown;
}

/** A request to hand leadership over, which a follower forwards to its leader. */
export interface TransferMessage extends MessageHeader {
  readonly kind: "transferLeadership";
  readonly target: MemberId;
}

/** Tells the target of a leadership transfer to campaign immediately. */
export interface TimeoutNow extends MessageHeader {
  readonly kind: "timeoutNow";
}

/**
 * A message between members. Messages are immutable, and may be lost, delayed, duplicated or
 * reordered.
 */
export type RaftMessage<Data, State> =
  | AppendMessage<Data>
  | AppendResponse
  | VoteMessage
  | VoteResponse
  | Heartbeat
  | HeartbeatResponse
  | SnapshotMessage<State>
  | ProposeMessage<Data>
  | ReadIndexMessage
  | ReadIndexResponse
  | TransferMessage
  | TimeoutNow;

type WithoutSender<Kind> = Kind extends MessageHeader
  ? Omit<Kind, "from" | "term" | "bytes"> & Partial<Pick<Kind, "term" | "bytes">>
  : never;

/** A message whose sender and term have not been filled in yet. */
export type Draft<Data, State> = WithoutSender<RaftMessage<Data, State>>;
