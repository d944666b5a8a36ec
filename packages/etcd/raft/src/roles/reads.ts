import type { ReadIndexMessage } from "../protocol/message.ts";
import type { Node } from "../state/node.ts";
import { broadcastHeartbeat } from "./replication.ts";

/** Handles a ReadIndex request, which is answered once a quorum has confirmed the leadership. */
export function requestRead<Data, State>(node: Node<Data, State>, request: ReadIndexMessage): void {
  if (node.members.voters.length === 1) respondToRead(node, request, node.log.commit);
  else if (hasCommittedInTerm(node)) confirmRead(node, request);
  else node.postponedReads.push(request);
}

/** Processes the postponed reads once the leader has committed an entry of its own term. */
export function releasePostponedReads<Data, State>(node: Node<Data, State>): void {
  if (node.postponedReads.length === 0 || !hasCommittedInTerm(node)) return;
  const requests = node.postponedReads;
  node.postponedReads = [];
  for (const request of requests) confirmRead(node, request);
}

/** Delivers a read index, locally or to the member that forwarded the read. */
export function respondToRead<Data, State>(
  node: Node<Data, State>,
  { from, context }: ReadIndexMessage,
  index: number,
): void {
  if (from === node.id) node.readyReads.push({ index, context });
  else node.send({ kind: "readIndexResponse", to: from, index, context });
}

function confirmRead<Data, State>(node: Node<Data, State>, request: ReadIndexMessage): void {
  node.reads.add(request, node.log.commit);
  node.reads.confirm(request.context, node.id);
  broadcastHeartbeat(node, request.context);
}

function hasCommittedInTerm<Data, State>(node: Node<Data, State>): boolean {
  return node.log.term(node.log.commit) === node.term;
}
