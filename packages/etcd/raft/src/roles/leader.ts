import type { MemberId, Proposal } from "../protocol/entry.ts";
import { RaftError } from "../protocol/errors.ts";
import type { AppendResponse, HeartbeatResponse, RaftMessage } from "../protocol/message.ts";
import type { Node } from "../state/node.ts";
import type { ReplicationProgress } from "../state/progress.ts";
import { releasePostponedReads, requestRead, respondToRead } from "./reads.ts";
import {
  advanceCommit,
  broadcastAppend,
  broadcastHeartbeat,
  otherMembers,
  replicateProposals,
  sendAppend,
  sendTimeoutNow,
} from "./replication.ts";

/** Handles a message as the leader. */
export function stepLeader<Data, State>(
  node: Node<Data, State>,
  message: RaftMessage<Data, State>,
): void {
  switch (message.kind) {
    case "propose":
      proposeToLeader(node, message.proposal);
      break;
    case "readIndex":
      requestRead(node, message);
      break;
    case "transferLeadership":
      transferLeadership(node, message.target);
      break;
    case "appendResponse":
    case "heartbeatResponse": {
      const member = node.members.get(message.from);
      if (member === undefined) return;
      member.recentlyActive = true;
      if (message.kind === "heartbeatResponse") handleHeartbeatResponse(node, member, message);
      else if (message.reject) handleAppendRejected(node, member, message);
      else handleAppendAccepted(node, member, message.index);
    }
  }
}

/** Sends heartbeats, and checks the quorum once per election timeout. */
export function tickLeader<Data, State>(node: Node<Data, State>): void {
  const { electionTicks, heartbeatTicks, checkQuorum } = node.options;
  node.heartbeatElapsed++;
  node.electionElapsed++;
  if (node.electionElapsed >= electionTicks) {
    node.electionElapsed = 0;
    if (checkQuorum) checkForQuorum(node);
    // A transfer is abandoned after one election timeout, and proposals are accepted again.
    node.transferee = undefined;
  }
  if (node.role !== "leader" || node.heartbeatElapsed < heartbeatTicks) return;
  node.heartbeatElapsed = 0;
  broadcastHeartbeat(node, node.reads.newest);
}

/** Steps down if no quorum has responded, because another leader may have been elected. */
function checkForQuorum<Data, State>(node: Node<Data, State>): void {
  if (!node.members.hasActiveQuorum) node.becomeFollower(node.term, undefined);
  for (const member of otherMembers(node)) member.recentlyActive = false;
}

function proposeToLeader<Data, State>(node: Node<Data, State>, proposal: Proposal<Data>): void {
  const isMember = node.members.get(node.id) !== undefined;
  if (!isMember || node.transferee !== undefined) throw new RaftError("proposalDropped");
  if (exceedsUncommittedLimit(node, proposal.bytes)) throw new RaftError("proposalDropped");
  const isBlocked = proposal.change !== undefined && node.pendingChangeIndex > node.log.applied;
  if (proposal.change !== undefined && !isBlocked) {
    node.pendingChangeIndex = node.log.lastIndex + 1;
  }
  // While another configuration change is in progress, this one is silently replaced by an empty
  // entry.
  node.appendAsLeader(isBlocked ? { bytes: 0 } : proposal);
  if (node.options.batchAppends) node.hasUnsentProposals = true;
  else replicateProposals(node);
}

function exceedsUncommittedLimit<Data, State>(node: Node<Data, State>, bytes: number): boolean {
  const { maxUncommittedBytes = Infinity, maxUncommittedEntries = Infinity } = node.options;
  if (node.log.lastIndex - node.log.commit >= maxUncommittedEntries) return true;
  return node.uncommittedBytes > 0 && node.uncommittedBytes + bytes > maxUncommittedBytes;
}

function transferLeadership<Data, State>(node: Node<Data, State>, target: MemberId): void {
  const member = node.members.get(target);
  if (member === undefined || member.isLearner || node.transferee === target) return;
  node.transferee = undefined;
  if (target === node.id) return;
  node.electionElapsed = 0;
  node.transferee = target;
  if (member.match === node.log.lastIndex) sendTimeoutNow(node, target);
  else sendAppend(node, member, { evenIfEmpty: true });
}

function handleAppendRejected<Data, State>(
  node: Node<Data, State>,
  member: ReplicationProgress,
  { index, hint, logTerm }: AppendResponse,
): void {
  const next = logTerm > 0 ? node.log.lastPossibleMatch(hint, logTerm).index : hint;
  if (!member.rejected(index, next)) return;
  if (member.state === "replicate") member.probe();
  sendAppend(node, member, { evenIfEmpty: true });
}

function handleAppendAccepted<Data, State>(
  node: Node<Data, State>,
  member: ReplicationProgress,
  index: number,
): void {
  const confirmsProbe = member.state === "probe" && member.match === index;
  if (!member.matched(index) && !confirmsProbe) return;
  if (member.state === "replicate") member.freeInflight(index);
  // A member whose log reaches the leader's first entry needs no snapshot any more.
  else if (member.state === "probe" || member.match + 1 >= node.log.firstIndex) member.replicate();

  const isFollower = member.id !== node.id;
  if (advanceCommit(node)) {
    releasePostponedReads(node);
    broadcastAppend(node);
  } else if (isFollower && member.lacksCommit(node.log.commit)) {
    sendAppend(node, member, { evenIfEmpty: true });
  }
  if (!isFollower) return;
  while (sendAppend(node, member, { evenIfEmpty: false }));
  if (member.id === node.transferee && member.match === node.log.lastIndex) {
    sendTimeoutNow(node, member.id);
  }
}

function handleHeartbeatResponse<Data, State>(
  node: Node<Data, State>,
  member: ReplicationProgress,
  { context }: HeartbeatResponse,
): void {
  member.isPaused = false;
  if (member.match < node.log.lastIndex || member.state === "probe") {
    sendAppend(node, member, { evenIfEmpty: true });
  }
  if (context === undefined) return;
  const confirmedBy = node.reads.confirm(context, member.id);
  if (confirmedBy === undefined || !node.members.includesQuorum(confirmedBy)) return;
  for (const { request, index } of node.reads.takeUpTo(context))
    respondToRead(node, request, index);
}
