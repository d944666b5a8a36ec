/** The id of a member, as etcd prints it in hexadecimal. Never 0. */
export type MemberId = bigint;

/** A configuration change. Only one may be in progress at a time. */
export interface MembershipChange {
  /**
   * The type of change. `addVoter` also promotes a learner. `update` does not affect raft; etcd
   * uses it to replicate a member's new addresses.
   */
  readonly kind: "addVoter" | "addLearner" | "remove" | "update";
  readonly memberId: MemberId;
  /** Opaque data for the application. */
  readonly context?: unknown;
}

/**
 * One log entry. Entries are immutable, so members can share them. An entry with neither `data` nor
 * `change` is the empty entry that starts a leader's term.
 */
export interface RaftEntry<Data> {
  readonly term: number;
  readonly index: number;
  /** The size of the data or of the change, as it would be sent. */
  readonly bytes: number;
  readonly data?: Data;
  readonly change?: MembershipChange;
}

/** An entry that has not been assigned an index and term yet. */
export type Proposal<Data> = Pick<RaftEntry<Data>, "bytes" | "data" | "change">;

/** The size of an entry in a message: its payload, and what protobuf adds. */
function encodedBytes<Data>({ term, index, bytes, data, change }: RaftEntry<Data>): number {
  const numbers = 4 + varintBytes(term) + varintBytes(index);
  const isEmpty = data === undefined && change === undefined;
  return isEmpty ? numbers : numbers + 1 + varintBytes(bytes) + bytes;
}

/**
 * Returns the longest prefix of `entries` that fits into `maxBytes`, and always at least one entry.
 */
export function limitSize<Data>(
  entries: Iterable<RaftEntry<Data>>,
  maxBytes: number,
): { entries: RaftEntry<Data>[]; bytes: number } {
  const first: RaftEntry<Data>[] = [];
  let total = 0;
  for (const entry of entries) {
    const bytes = encodedBytes(entry);
    if (first.length > 0 && total + bytes > maxBytes) break;
    total += bytes;
    first.push(entry);
  }
  return { entries: first, bytes: total };
}

function varintBytes(value: number): number {
  let bytes = 1;
  for (let rest = value; rest >= 128; rest /= 128) bytes++;
  return bytes;
}
