import type { MemberId } from "../protocol/entry.ts";
import type { Node } from "../state/node.ts";
import type { ReplicationProgress } from "../state/progress.ts";

/** Sends a member what it lacks: entries, or a snapshot if they were cut off. False if there was nothing to send. */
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
  // With too many messages on their way, an empty one still finds out whether they were lost.
  const isHeld = member.state === "replicate" && member.isFull;
  const { entries, bytes } = log.slice(
    member.next,
    isHeld ? index : log.lastIndex,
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

/** Sends every member what it lacks, or at least how far the log is committed. */
export function broadcastAppend<Data, State>(node: Node<Data, State>): void {
  for (const member of othersOf(node)) sendAppend(node, member, { evenIfEmpty: true });
}

/** Starts to replicate the proposals that this leader has appended. */
export function replicateProposals<Data, State>(node: Node<Data, State>): void {
  node.hasUnsentProposals = false;
  node.acknowledgeOwn();
  for (const member of othersOf(node)) {
    sendAppend(node, member, { evenIfEmpty: true });
    // A batch may not fit into one message.
    while (node.options.batchAppends && sendAppend(node, member, { evenIfEmpty: false }));
  }
}

/** Heartbeats tell a member only about commits of entries that it surely has. */
export function broadcastHeartbeat<Data, State>(node: Node<Data, State>, context: unknown): void {
  for (const member of othersOf(node)) {
    const commit = Math.min(member.match, node.log.commit);
    node.send({ kind: "heartbeat", to: member.id, commit, context });
    member.sentCommit(commit);
  }
}

/** Commits what a quorum has. Copies count only up to an entry of the leader's own term. */
export function advanceCommit<Data, State>(node: Node<Data, State>): boolean {
  const index = node.members.quorumMatch;
  if (index <= node.log.commit || node.log.term(index) !== node.term) return false;
  node.log.commitTo(index);
  return true;
}

/** Makes a member with a complete log hold an election at once. */
export function sendTimeoutNow<Data, State>(node: Node<Data, State>, to: MemberId): void {
  node.send({ kind: "timeoutNow", to });
}

/** All members but this one, by rising id. */
export function* othersOf<Data, State>(node: Node<Data, State>): Iterable<ReplicationProgress> {
  for (const member of node.members) if (member.id !== node.id) yield member;
}
