/**
 * Sessions, leader elections and locks in etcd, wire-compatible with Go's clientv3/concurrency.
 *
 * @example
 * const session = await openSession(client, { clock, ttlSeconds: 15 });
 * const election = new Election(session, "scheduler");
 * await election.campaign("worker-1", { signal: session.signal });
 * while (clock.now() < session.deadlineMs - marginMs) await workBriefly();
 * await session.close();
 *
 * @module
 */
export { type Bytes, equalBytes, joinBytes, prefixEnd, toBytes } from "./bytes.ts";
export { contenderKey, contenderPrefix } from "./contender.ts";
export { DialBackoff, longestReconnectMs } from "./dial-backoff.ts";
export { type CampaignOptions, Election, type ResumedLeader } from "./election.ts";
export {
  ElectionError,
  type ElectionErrorKind,
  EtcdClientError,
  type EtcdClientErrorOptions,
  isCompacted,
  isLeaseNotFound,
  type StatusCode,
} from "./errors.ts";
export type {
  CallbackKeepAlive,
  CallbackStream,
  Compare,
  DeleteRangeResult,
  EtcdClient,
  KeepAlive,
  KeepAliveEnd,
  KeepAliveListener,
  KeepAliveStream,
  KeyRange,
  KeyValue,
  Lease,
  LeaseId,
  PutRequest,
  RangeRequest,
  RangeResult,
  RequestOp,
  ResponseOp,
  SortTarget,
  StreamListener,
  TxnRequest,
  TxnResult,
  WatchEvent,
  WatchResult,
} from "./etcd-client.ts";
export { Mutex } from "./mutex.ts";
export { type ObservedLeader, type ObserveLeaderOptions, observeLeader } from "./observe-leader.ts";
export { type ResumeWatchOptions, resumeWatch } from "./resume-watch.ts";
export {
  type LeaseHolder,
  openSession,
  orphanedSession,
  Session,
  type SessionOptions,
} from "./session.ts";
export {
  type Backoff,
  createBackoff,
  type UntilAvailableOptions,
  untilAvailable,
} from "./until-available.ts";
export { withDeadline } from "./with-deadline.ts";
