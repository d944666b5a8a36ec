/**
 * One member of an etcd cluster: an etcd-core store replicated with raft, driven by an injected
 * clock and network.
 *
 * @example
 * const member = new Member({ id, core, disk: foundingDisk(voters), clock, random, peers });
 * network.join(member, clock);
 * const { revision } = await member.propose((store) => store.put({ key: "a", value: "1" }));
 *
 * @module
 */
export { admitWrite } from "./member/admission.ts";
export { Member, type MemberOptions } from "./member/member.ts";
export {
  MemberLifecycle,
  type MemberLifecycleOptions,
  type ProcessOptions,
  transferLeadership,
} from "./member/member-lifecycle.ts";
export type { MemberStats, PeerStats } from "./member/member-stats.ts";
export { ConnectionPool } from "./network/connection-pool.ts";
export { type PeerLink, PeerNetwork } from "./network/peer-network.ts";
export type { DialEvents, Packet, PeerHost, PeerTransport } from "./network/transport.ts";
export type {
  MemberNetwork,
  MemberPeers,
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
export { connectionMs, type RaftTiming, requestMs } from "./protocol/timing.ts";
