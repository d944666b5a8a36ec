import type { RaftRule } from "./raft-rules.ts";
import type { RaftBug } from "./random-raft.ts";

/** Planted bugs that each break one rule. */
export const raftBugs: Readonly<Record<string, RaftBug & { readonly breaks: RaftRule }>> = {
  "a member forgets its vote when it restarts": {
    breaks: "one vote per term",
    spoilLog: (log) => log.saveHardState({ ...log.hardState, vote: undefined }),
  },
  "a refused vote counts as given": {
    breaks: "one leader per term",
    changeMessage: (message) =>
      message.kind === "voteResponse" ? { ...message, reject: false } : message,
  },
  "a follower appends entries without comparing what is before them": {
    breaks: "log matching",
    changeMessage: (message, { log }) =>
      message.kind === "append"
        ? { ...message, logTerm: log.term(message.index) ?? message.logTerm }
        : message,
  },
  "members vote for a candidate with an older log": {
    breaks: "leader completeness",
    changeMessage: (message) =>
      message.kind === "vote" || message.kind === "preVote"
        ? { ...message, logTerm: message.term }
        : message,
  },
  "a follower commits all that it receives": {
    breaks: "state machine safety",
    changeMessage: (message) =>
      message.kind === "append" ? { ...message, commit: Number.MAX_SAFE_INTEGER } : message,
  },
  "a leader counts entries that a member does not have yet": {
    breaks: "commit rule",
    changeMessage: (message) =>
      message.kind === "appendResponse" && message.index > 0 && !message.reject
        ? { ...message, index: message.index + 1 }
        : message,
  },
  "a leader answers reads although its heartbeats are lost": {
    breaks: "linearizable reads",
    answerLost: (message) =>
      message.kind === "heartbeat"
        ? { ...message, kind: "heartbeatResponse", from: message.to, to: message.from }
        : undefined,
  },
};
