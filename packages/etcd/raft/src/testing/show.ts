import type { MemberId, RaftEntry } from "../protocol/entry.ts";
import type { RaftMessage } from "../protocol/message.ts";
import type { RaftMembership, Snapshot } from "../protocol/snapshot.ts";
import type { Raft } from "../raft.ts";

/** The names that the Go driver of the real raft prints. */
const realNames = {
  append: "MsgApp",
  appendResponse: "MsgAppResp",
  vote: "MsgVote",
  voteResponse: "MsgVoteResp",
  preVote: "MsgPreVote",
  preVoteResponse: "MsgPreVoteResp",
  heartbeat: "MsgHeartbeat",
  heartbeatResponse: "MsgHeartbeatResp",
  snapshot: "MsgSnap",
  propose: "MsgProp",
  readIndex: "MsgReadIndex",
  readIndexResponse: "MsgReadIndexResp",
  transferLeadership: "MsgTransferLeader",
  timeoutNow: "MsgTimeoutNow",
  follower: "StateFollower",
  "pre-candidate": "StatePreCandidate",
  candidate: "StateCandidate",
  leader: "StateLeader",
  probe: "StateProbe",
  replicate: "StateReplicate",
} as const;

export function showMessage(message: RaftMessage<string, string>): string {
  const { kind, to, term } = message;
  // The real raft puts a transfer's target in the "from" field.
  const from = kind === "transferLeadership" ? message.target : message.from;
  const index = "index" in message ? message.index : 0;
  const logTerm = "logTerm" in message ? message.logTerm : 0;
  const commit = "commit" in message ? message.commit : 0;
  let text = `${from}>${to} ${realNames[kind]} term ${term} log ${logTerm}/${index} commit ${commit}`;
  if ("reject" in message && message.reject)
    text += ` reject ${"hint" in message ? message.hint : 0}`;
  if (kind === "append") text += showEntries(message.entries);
  if (kind === "propose") text += ` bytes ${message.proposal.bytes}`;
  if (kind === "readIndex" || kind === "readIndexResponse") {
    text += ` bytes ${String(message.context).length}`;
  }
  if (kind === "vote" && message.isTransfer) text += " context CampaignTransfer";
  if (kind === "heartbeat" || kind === "heartbeatResponse") {
    if (message.context !== undefined) text += ` context ${message.context}`;
  }
  return kind === "snapshot" ? `${text} ${showSnapshot(message.snapshot)}` : text;
}

export function showEntries(entries: readonly RaftEntry<string>[]): string {
  const [first, last] = [entries[0], entries.at(-1)];
  if (first === undefined || last === undefined) return "";
  return ` entries ${first.term}/${first.index} to ${last.term}/${last.index}`;
}

export function showSnapshot(snapshot: Snapshot<string>): string {
  const state = JSON.stringify(snapshot.state ?? "");
  return `snapshot ${snapshot.term}/${snapshot.index} ${state} ${showMembership(snapshot)}`;
}

export function showMembership({ voters, learners }: RaftMembership): string {
  return `voters ${voters} learners ${learners}`;
}

export function* showState(raft: Raft<string, string>): Iterable<string> {
  const { role, term, commit, applied } = raft;
  const orNone = (id: MemberId | undefined) => id ?? 0n;
  yield `  ${realNames[role]} term ${term} vote ${orNone(raft.vote)} leader ${orNone(raft.leader)} commit ${commit} applied ${applied} transferee ${orNone(raft.transferee)}`;
  for (const each of raft.progress()) {
    const state = each.state === "snapshot" ? "StateSnapshot" : realNames[each.state];
    yield `  member ${each.id} ${state} match ${each.match} next ${each.next} learner ${each.isLearner} active ${each.recentlyActive} paused ${each.isPaused} inflight ${each.inflight} snapshot ${each.pendingSnapshot}`;
  }
}
