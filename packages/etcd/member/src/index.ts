export { admitWrite } from "./member/admission.ts";
export { Member } from "./member/member.ts";
export {
  MemberLifecycle,
  type MemberLifecycleOptions,
  transferLeadership,
} from "./member/member-lifecycle.ts";
export type { MemberStats, PeerStats } from "./member/member-stats.ts";
export { ConnectionPool } from "./network/connection-pool.ts";
export { type PeerLink, PeerNetwork } from "./network/peer-network.ts";
export type { DialEvents, Packet, PeerHost, PeerTransport } from "./network/transport.ts";
export type {
  MemberNetwork,
  MemberProcess,
  PeerMessage,
  RequestContext,
} from "./protocol/member-process.ts";
export {
  foundingDisk,
  joiningDisk,
  type MemberDisk,
  type Operation,
} from "./protocol/operation.ts";
