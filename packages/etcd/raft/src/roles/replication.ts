import type { MemberId } from "../protocol/entry.ts";
import type { Node } from "../state/node.ts";
import type { ReplicationProgress } from "../state/progress.ts";

/**
 * Sends a member its missing entries, or a snapshot if they were compacted. Returns false if
 * nothing was sent.
 */
export function sendAppend<Data, State>(
  node: Node<Data, State>,
  member: ReplicationProgress,
  { evenIfEmpty }: { evenIfEmpty: boolean },
): boolean {
  if (!member.canSend) return false;
  const { log } = node;
  const index = member.next - 1;
  const logTerm = log.term(index);
  if (logTerm === undefined) return sendSnapshot(node, member);
  // With the in-flight window full, an empty append still detects whether messages were lost.
  const isWindowFull = member.state === "replicate" && member.isFull;
  const { entries, bytes } = log.slice(
    member.next,
    isWindowFull ? index : log.lastIndex,
    node.options.maxMessageBytes,
  );
  if (entries.length === 0 && !evenIfEmpty) return false;
  const { commit } = log;
  node.send({ kind: "append", to: member.id, index, logTerm, entries, commit, bytes });
  member.sentEntries(entries.length);
  member.sentCommit(commit);
  return true;
}

function sendSnapshot<Data, State>(node: Node<Data, State>, member: ReplicationProgress): boolean {
  if (!member.recentlyActive) return false;
  const { snapshot } = node.log;
  member.awaitSnapshot(snapshot.index);
  node.send({ kind: "snapshot", to: member.id, snapshot, bytes: snapshot.bytes });
  return true;
}

/** Sends every member its missing entries, or at least the commit index. */
export function broadcastAppend<Data, State>(node: Node<Data, State>): void {
  for (const member of otherMembers(node)) sendAppend(node, member, { evenIfEmpty: true });
}

/** Starts to replicate the proposals that this leader has appended. */
export function replicateProposals<Data, State>(node: Node<Data, State>): void {
  node.hasUnsentProposals = false;
  node.acknowledgeOwnLog();
  for (const member of otherMembers(node)) {
    sendAppend(node, member, { evenIfEmpty: true });
    // A batch may not fit into one message.
    while (node.options.batchAppends && sendAppend(node, member, { evenIfEmpty: false }));
  }
}

/**
 * Sends heartbeats. Each carries a commit index no higher than what that member is known to have.
 */
export function broadcastHeartbeat<Data, State>(node: Node<Data, State>, context: unknown): void {
  for (const member of otherMembers(node)) {
    const commit = Math.min(member.match, node.log.commit);
    node.send({ kind: "heartbeat", to: member.id, commit, context });
    member.sentCommit(commit);
  }
}

/**
 * Advances the commit index to what a quorum has replicated, but only to an entry of the current
 * term.
 */
export function advanceCommit<Data, State>(node: Node<Data, State>): boolean {
  const index = node.members.quorumMatch;
  if (index <= node.log.commit || node.log.term(index) !== node.term) return false;
  node.log.commitTo(index);
  return true;
}

/** Tells an up-to-date member to campaign immediately. */
export function sendTimeoutNow<Data, State>(node: Node<Data, State>, to: MemberId): void {
  node.send({ kind: "timeoutNow", to });
}

/** Yields the other members in order of id. */
export function* otherMembers<Data, State>(node: Node<Data, State>): Iterable<ReplicationProgress> {
  for (const member of node.members) if (member.id !== node.id) yield member;
}
