import { RaftError } from "../protocol/errors.ts";
import type {
  AppendMessage,
  Heartbeat,
  RaftMessage,
  SnapshotMessage,
} from "../protocol/message.ts";
import type { Snapshot } from "../protocol/snapshot.ts";
import type { Node } from "../state/node.ts";
import { campaign } from "./elections.ts";

/** Handles a message as a follower. Requests that only a leader can serve are forwarded to it. */
export function stepFollower<Data, State>(
  node: Node<Data, State>,
  message: RaftMessage<Data, State>,
): void {
  switch (message.kind) {
    case "append":
    case "heartbeat":
    case "snapshot":
      node.electionElapsed = 0;
      node.leader = message.from;
      handleLeaderMessage(node, message);
      break;
    case "propose":
      if (node.leader === undefined) throw new RaftError("proposalDropped");
      node.send({ ...message, to: node.leader });
      break;
    case "readIndex":
      if (node.leader !== undefined) node.send({ ...message, to: node.leader });
      break;
    case "transferLeadership":
      if (node.leader === undefined) break;
      node.send({ kind: message.kind, to: node.leader, target: message.target });
      break;
    case "readIndexResponse":
      node.readyReads.push({ index: message.index, context: message.context });
      break;
    case "timeoutNow":
      // Skip the pre-vote, because the leader itself has chosen this member.
      campaign(node, "transfer");
  }
}

/** Handles an append, heartbeat or snapshot from the current leader. */
export function handleLeaderMessage<Data, State>(
  node: Node<Data, State>,
  message: AppendMessage<Data> | Heartbeat | SnapshotMessage<State>,
): void {
  const { from: to } = message;
  if (message.kind === "append") {
    appendEntries(node, message);
  } else if (message.kind === "heartbeat") {
    node.log.commitTo(message.commit);
    node.send({ kind: "heartbeatResponse", to, context: message.context });
  } else {
    const isRestored = restoreSnapshot(node, message.snapshot);
    const index = isRestored ? node.log.lastIndex : node.log.commit;
    node.send({ kind: "appendResponse", to, index, reject: false, hint: 0, logTerm: 0 });
  }
}

function appendEntries<Data, State>(node: Node<Data, State>, message: AppendMessage<Data>): void {
  const { from: to, index, logTerm, entries, commit } = message;
  const { log } = node;
  const accept = (last: number) =>
    node.send({ kind: "appendResponse", to, index: last, reject: false, hint: 0, logTerm: 0 });
  if (index < log.commit) {
    accept(log.commit);
    return;
  }
  const last = log.merge({ index, term: logTerm }, entries);
  if (last !== undefined) {
    log.commitTo(Math.min(commit, last));
    accept(last);
    return;
  }
  const match = log.lastPossibleMatch(Math.min(index, log.lastIndex), logTerm);
  const hint = { hint: match.index, logTerm: match.term };
  node.send({ kind: "appendResponse", to, index, reject: true, ...hint });
}

/** Restores a snapshot. Returns false if the log already contains everything in it. */
function restoreSnapshot<Data, State>(node: Node<Data, State>, snapshot: Snapshot<State>): boolean {
  const { index, term, voters, learners } = snapshot;
  if (index <= node.log.commit) return false;
  if (!voters.includes(node.id) && !learners.includes(node.id)) return false;
  if (node.log.term(index) === term) {
    node.log.commitTo(index);
    return false;
  }
  node.restore(snapshot);
  return true;
}
