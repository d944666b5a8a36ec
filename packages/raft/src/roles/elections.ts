import type { VoteMessage, VoteResponse } from "../protocol/message.ts";
import type { Node } from "../state/node.ts";
import { broadcastAppend } from "./replication.ts";

/** A pre-vote, an election, or one that the leader has asked for. */
export type ElectionKind = "preVote" | "vote" | "transfer";

/** Holds an election, if this member may. */
export function campaign<Data, State>(node: Node<Data, State>, kind: ElectionKind): void {
  if (node.role === "leader" || !node.isElectable || node.log.hasUnappliedChange) return;
  askForVotes(node, kind);
}

function askForVotes<Data, State>(node: Node<Data, State>, election: ElectionKind): void {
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

/** Votes for a candidate whose log has everything that this one has, and only for one in each term. */
export function answerVote<Data, State>(node: Node<Data, State>, message: VoteMessage): void {
  const { from: to, term, index, logTerm } = message;
  const isFree =
    node.vote === to ||
    (node.vote === undefined && node.leader === undefined) ||
    (message.kind === "preVote" && term > node.term);
  const kind = `${message.kind}Response` as const;
  if (!isFree || !node.log.isUpToDate({ index, term: logTerm })) {
    node.send({ kind, to, reject: true });
    return;
  }
  // The term of the election: a pre-vote has not changed the own one.
  node.send({ kind, to, term, reject: false });
  if (message.kind === "preVote") return;
  node.electionElapsed = 0;
  node.vote = to;
}

/** Counts a vote. Each member's first answer counts. */
export function countVote<Data, State>(node: Node<Data, State>, message: VoteResponse): void {
  if (!node.votes.has(message.from)) node.votes.set(message.from, !message.reject);
  const result = node.members.result(node.votes);
  if (result === "lost") node.becomeFollower(node.term, undefined);
  if (result !== "won") return;
  if (node.role === "pre-candidate") {
    askForVotes(node, "vote");
    return;
  }
  node.becomeLeader();
  broadcastAppend(node);
}
