import { RaftError } from "../protocol/errors.ts";
import type { RaftMessage } from "../protocol/message.ts";
import type { Node } from "../state/node.ts";
import { countVote } from "./elections.ts";
import { handleLeaderMessage } from "./follower.ts";

/**
 * Handles a message as a candidate or pre-candidate. The two differ only in which votes they count.
 */
export function stepCandidate<Data, State>(
  node: Node<Data, State>,
  message: RaftMessage<Data, State>,
): void {
  switch (message.kind) {
    case "propose":
      throw new RaftError("proposalDropped");
    case "append":
    case "heartbeat":
    case "snapshot":
      node.becomeFollower(message.term, message.from);
      handleLeaderMessage(node, message);
      break;
    case "voteResponse":
      if (node.role === "candidate") countVote(node, message);
      break;
    case "preVoteResponse":
      if (node.role === "pre-candidate") countVote(node, message);
  }
}
