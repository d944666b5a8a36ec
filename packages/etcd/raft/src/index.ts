export type { MemberId, MembershipChange, RaftEntry } from "./protocol/entry.ts";
export { RaftError } from "./protocol/errors.ts";
export type { RaftMessage } from "./protocol/message.ts";
export type { Snapshot } from "./protocol/snapshot.ts";
export { createRaft, type MemberProgress, Raft, type RaftBatch } from "./raft.ts";
export type { Read, Role } from "./state/node.ts";
export { createRaftLog, type HardState, RaftLog } from "./state/raft-log.ts";
