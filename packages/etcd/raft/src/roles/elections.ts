import type { VoteMessage, VoteResponse } from "../protocol/message.ts";
import type { Node } from "../state/node.ts";
import { broadcastAppend } from "./replication.ts";

/** The kind of a campaign. `transfer` is an election that the leader has requested. */
export type ElectionKind = "preVote" | "vote" | "transfer";

/** Starts a campaign if this member is eligible. */
export function campaign<Data, State>(node: Node<Data, State>, kind: ElectionKind): void {
  if (node.role === "leader" || !node.isElectable || node.log.hasUnappliedChange) return;
  requestVotes(node, kind);
}

function requestVotes<Data, State>(node: Node<Data, State>, election: ElectionKind): void {
  if (election === "preVote") node.becomePreCandidate();
  else node.becomeCandidate();
  const kind = election === "preVote" ? "preVote" : "vote";
  const term = election === "preVote" ? node.term + 1 : node.term;
  const { index, term: logTerm } = node.log.end;
  for (const to of node.members.voters) {
    if (to === node.id) node.send({ kind: `${kind}Response`, to, term, reject: false });
    else {
      const isTransfer = election === "transfer";
      node.send({ kind, to, term, index, logTerm, isTransfer });
    }
  }
}

/** Grants a vote if the candidate's log is up to date, and at most one per term. */
export function handleVoteRequest<Data, State>(
  node: Node<Data, State>,
  message: VoteMessage,
): void {
  const { from: to, term, index, logTerm } = message;
  const canVote =
    node.vote === to ||
    (node.vote === undefined && node.leader === undefined) ||
    (message.kind === "preVote" && term > node.term);
  const kind = `${message.kind}Response` as const;
  if (!canVote || !node.log.isUpToDate({ index, term: logTerm })) {
    node.send({ kind, to, reject: true });
    return;
  }
  // Respond with the election's term, since a pre-vote has not changed this member's.
  node.send({ kind, to, term, reject: false });
  if (message.kind === "preVote") return;
  node.electionElapsed = 0;
  node.vote = to;
}

/** Counts a vote. Only each member's first response counts. */
export function countVote<Data, State>(node: Node<Data, State>, message: VoteResponse): void {
  if (!node.votes.has(message.from)) node.votes.set(message.from, !message.reject);
  const result = node.members.result(node.votes);
  if (result === "lost") node.becomeFollower(node.term, undefined);
  if (result !== "won") return;
  if (node.role === "pre-candidate") {
    requestVotes(node, "vote");
    return;
  }
  node.becomeLeader();
  broadcastAppend(node);
}
