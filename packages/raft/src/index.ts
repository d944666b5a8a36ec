export type { MemberId, MembershipChange, Proposal, RaftEntry } from "./protocol/entry.ts";
export { RaftError } from "./protocol/errors.ts";
export type * from "./protocol/message.ts";
export type { RaftMembership, Snapshot } from "./protocol/snapshot.ts";
export {
  createRaft,
  type MemberProgress,
  type Raft,
  type RaftBatch,
  type RaftOptions,
} from "./raft.ts";
export type { Read, Role } from "./state/node.ts";
export type { ProgressState } from "./state/progress.ts";
export {
  bootstrapRaftLog,
  createRaftLog,
  type HardState,
  type RaftLog,
  type RaftLogOptions,
} from "./state/raft-log.ts";
