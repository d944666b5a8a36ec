import type { RaftMessage } from "../protocol/message.ts";
import type { Node } from "../state/node.ts";
import { stepCandidate } from "./candidate.ts";
import { campaign, handleVoteRequest } from "./elections.ts";
import { stepFollower } from "./follower.ts";
import { stepLeader, tickLeader } from "./leader.ts";

/** Advances the logical clock by one tick. */
export function tick<Data, State>(node: Node<Data, State>): void {
  if (node.role === "leader") {
    tickLeader(node);
    return;
  }
  node.electionElapsed++;
  if (!node.isElectable || !node.isElectionDue) return;
  node.electionElapsed = 0;
  campaign(node, node.options.preVote ? "preVote" : "vote");
}

/** Handles a message: compares terms first, then dispatches by role. */
export function step<Data, State>(
  node: Node<Data, State>,
  message: RaftMessage<Data, State>,
): void {
  if (message.term > node.term && !handleHigherTerm(node, message)) return;
  if (message.term !== 0 && message.term < node.term) {
    handleLowerTerm(node, message);
    return;
  }
  if (message.kind === "vote" || message.kind === "preVote") handleVoteRequest(node, message);
  else if (node.role === "leader") stepLeader(node, message);
  else if (node.role === "follower") stepFollower(node, message);
  else stepCandidate(node, message);
}

/**
 * Handles a message from a later term, and returns false if it is ignored. The member becomes a
 * follower, except for a pre-vote, whose term has not begun.
 */
function handleHigherTerm<Data, State>(
  node: Node<Data, State>,
  message: RaftMessage<Data, State>,
): boolean {
  switch (message.kind) {
    case "vote":
    case "preVote":
      if (node.isInLeaderLease && !message.isTransfer) return false;
      if (message.kind === "vote") node.becomeFollower(message.term, undefined);
      return true;
    case "preVoteResponse":
      if (message.reject) node.becomeFollower(message.term, undefined);
      return true;
    case "append":
    case "heartbeat":
    case "snapshot":
      node.becomeFollower(message.term, message.from);
      return true;
    default:
      node.becomeFollower(message.term, undefined);
      return true;
  }
}

/** Tells a stale leader or pre-candidate about the current term, so that it stops retrying. */
function handleLowerTerm<Data, State>(
  node: Node<Data, State>,
  { kind, from: to }: RaftMessage<Data, State>,
): void {
  const { preVote, checkQuorum } = node.options;
  const isAppendOrHeartbeat = kind === "append" || kind === "heartbeat";
  if (kind === "preVote") node.send({ kind: "preVoteResponse", to, reject: true });
  else if (isAppendOrHeartbeat && (preVote || checkQuorum)) {
    node.send({ kind: "appendResponse", to, index: 0, reject: false, hint: 0, logTerm: 0 });
  }
}
