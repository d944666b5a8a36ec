import type { MemberId, Proposal, RaftEntry } from "./entry.ts";
import type { Snapshot } from "./snapshot.ts";

interface Envelope {
  readonly from: MemberId;
  readonly to: MemberId;
  /**
   * The sender's term; in (pre-)votes, the term of the election. 0 in what is forwarded to a leader: it belongs to
   * no term.
   */
  readonly term: number;
  /** The size of the entries or the snapshot; the few dozen bytes of everything else are not counted. */
  readonly bytes: number;
}

/**
 * Entries that follow `index`, whose term is `logTerm`. Without entries, it tells only how far the log is
 * committed.
 */
export interface AppendMessage<Data> extends Envelope {
  readonly kind: "append";
  readonly index: number;
  readonly logTerm: number;
  readonly entries: readonly RaftEntry<Data>[];
  readonly commit: number;
}

/**
 * The log is the same as the leader's up to `index`; if it rejects, it differs there, and may be the same up to
 * `hint`.
 */
export interface AppendResponse extends Envelope {
  readonly kind: "appendResponse";
  readonly index: number;
  readonly reject: boolean;
  readonly hint: number;
  /** The term of the entry at `hint`, 0 when it is not known. */
  readonly logTerm: number;
}

/** Asks for a vote, with the candidate's last entry. A pre-vote asks whether the member would vote. */
export interface VoteMessage extends Envelope {
  readonly kind: "vote" | "preVote";
  readonly index: number;
  readonly logTerm: number;
  /** The leader wants this election: members vote although they know a leader. */
  readonly isTransfer: boolean;
}

export interface VoteResponse extends Envelope {
  readonly kind: "voteResponse" | "preVoteResponse";
  readonly reject: boolean;
}

/** A leader tells everybody, at every heartbeat, that it still leads. */
export interface Heartbeat extends Envelope {
  readonly kind: "heartbeat";
  readonly commit: number;
  /** The newest read that waits for a quorum. Its answer confirms that read, and those before it. */
  readonly context: unknown;
}

export interface HeartbeatResponse extends Envelope {
  readonly kind: "heartbeatResponse";
  readonly context: unknown;
}

/** For a member that lacks entries which the leader has cut off. The sender may put a newer snapshot in its place. */
export interface SnapshotMessage<State> extends Envelope {
  readonly kind: "snapshot";
  readonly snapshot: Snapshot<State>;
}

/** A proposal that a follower forwards to its leader, once. */
export interface ProposeMessage<Data> extends Envelope {
  readonly kind: "propose";
  readonly proposal: Proposal<Data>;
}

/** A read that a follower forwards to its leader. */
export interface ReadIndexMessage extends Envelope {
  readonly kind: "readIndex";
  readonly context: unknown;
}

export interface ReadIndexResponse extends Envelope {
  readonly kind: "readIndexResponse";
  readonly index: number;
  readonly context: unknown;
}

/** A request to hand leadership over, which a follower forwards to its leader. */
export interface TransferMessage extends Envelope {
  readonly kind: "transferLeadership";
  readonly target: MemberId;
}

/** The leader tells the next one to hold an election at once. */
export interface TimeoutNow extends Envelope {
  readonly kind: "timeoutNow";
}

/** What members send to each other. Messages may be lost, late, doubled and out of order; they are never changed. */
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

type WithoutSender<Kind> = Kind extends Envelope
  ? Omit<Kind, "from" | "term" | "bytes"> & Partial<Pick<Kind, "term" | "bytes">>
  : never;

/** A message before its sender has signed it. */
export type Draft<Data, State> = WithoutSender<RaftMessage<Data, State>>;
