import type {
  HardState,
  MemberId,
  MemberProgress,
  RaftBatch,
  RaftEntry,
  RaftMessage,
  Role,
} from "@leaderlab/raft";

type TextMessage = RaftMessage<string, string>;

const kinds: Readonly<Record<TextMessage["kind"], string>> = {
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
};

const roles: Readonly<Record<Role, string>> = {
  follower: "StateFollower",
  "pre-candidate": "StatePreCandidate",
  candidate: "StateCandidate",
  leader: "StateLeader",
};

const changes = { addVoter: "v", addLearner: "l", remove: "r", update: "u" };

export function describeRole(role: Role): string {
  return roles[role];
}

export function describeEntry({ term, index, data, change }: RaftEntry<string>): string {
  if (change === undefined) return `${term}/${index} EntryNormal ${JSON.stringify(data ?? "")}`;
  // The context records which of raft's two formats the change was proposed in.
  return `${term}/${index} ${change.context} ${changes[change.kind]}${change.memberId}`;
}

/** Formats a message as raft's own test cases print it, on one or more lines. */
export function describeMessage(message: TextMessage): string[] {
  const { from, to, term } = message;
  const index = "index" in message ? message.index : 0;
  const logTerm = "logTerm" in message ? message.logTerm : 0;
  let text = `${from}->${to} ${kinds[message.kind]} Term:${term} Log:${logTerm}/${index}`;
  if ("reject" in message && message.reject) {
    text += ` Rejected (Hint: ${"hint" in message ? message.hint : 0})`;
  }
  if ("commit" in message && message.commit !== 0) text += ` Commit:${message.commit}`;
  if (message.kind === "snapshot") {
    const { index, term, voters, learners } = message.snapshot;
    const members = `Voters:[${voters.join(" ")}] VotersOutgoing:[] Learners:[${learners.join(" ")}] LearnersNext:[] AutoLeave:false`;
    return [text, `  Snapshot: Index:${index} Term:${term} ConfState:${members}`];
  }
  const entries = message.kind === "append" ? message.entries.map(describeEntry) : [];
  if (entries.length === 0) return [text];
  if (entries.length === 1) return [`${text} Entries:[${entries[0]}]`];
  return [`${text} Entries:[`, ...entries.map((entry) => `  ${entry}`), "]"];
}

export function describeBatch(
  { saved, snapshot, committed, messages }: Partial<RaftBatch<string, string>>,
  { before, after }: { before: HardState; after: HardState },
  newRole: string | undefined,
): string[] {
  const isElection = after.term !== before.term || after.vote !== before.vote;
  const lines = [`Ready MustSync=${(saved?.length ?? 0) > 0 || isElection}:`];
  if (newRole !== undefined) lines.push(newRole);
  if (isElection || after.commit !== before.commit) {
    const vote = after.vote === undefined ? "" : ` Vote:${after.vote}`;
    lines.push(`HardState Term:${after.term}${vote} Commit:${after.commit}`);
  }
  if (saved?.length) lines.push("Entries:", ...saved.map(describeEntry));
  if (snapshot !== undefined) {
    const envelope = { kind: "snapshot", from: 0n, to: 0n, term: 0, bytes: 0 } as const;
    const [, line = ""] = describeMessage({ ...envelope, snapshot });
    lines.push(line.trim().replace(":", ""));
  }
  if (committed?.length) lines.push("CommittedEntries:", ...committed.map(describeEntry));
  if (messages?.length) lines.push("Messages:", ...messages.flatMap(describeMessage));
  return lines;
}

export function describeProgress(member: MemberProgress, maxInflight: number): string {
  const { id, match, next, inflight, pendingSnapshot } = member;
  const state = { probe: "StateProbe", replicate: "StateReplicate", snapshot: "StateSnapshot" };
  let text = `${id}: ${state[member.state]} match=${match} next=${next}`;
  if (member.isLearner) text += " learner";
  if (member.isPaused) text += " paused";
  if (pendingSnapshot > 0) text += ` pendingSnap=${pendingSnapshot}`;
  if (!member.recentlyActive) text += " inactive";
  if (inflight > 0) text += ` inflight=${inflight}${inflight === maxInflight ? "[full]" : ""}`;
  return text;
}

/** Formats the first line of a batch in which the member's role or leader has changed. */
export function describeNewRole(role: Role, leader: MemberId | undefined): string {
  return `Lead:${leader ?? 0} State:${roles[role]}`;
}
