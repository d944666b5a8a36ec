/**
 * etcd as a pure, synchronous state machine: keys, transactions, leases, watches and auth.
 *
 * @example
 * const etcd = createEtcd();
 * etcd.put({ key: "a", value: "1" });
 * etcd.range({ key: "a", rangeEnd: "" }).kvs;
 *
 * @module
 */
export type { Admission, AdmittedRequest } from "./alarm/admission.ts";
export type { Alarm } from "./alarm/alarm-store.ts";
export type { Auth, PasswordToCheck } from "./auth/auth.ts";
export type { AuthState, RoleRecord, UserRecord } from "./auth/auth-records.ts";
export type { OnLoginsEnd } from "./auth/auth-store.ts";
export type { Caller, KnownCaller } from "./auth/caller.ts";
export type { Permission, PermissionType } from "./auth/permission.ts";
export type { KvHash } from "./backend/kv-hash.ts";
export {
  RecordEncoder,
  recordKeyBytes,
  type StoredRecord,
  storedValueBytes,
} from "./backend/stored-record.ts";
export type { ClusterVersion, ClusterVersionState } from "./cluster/cluster-version.ts";
export type { Member, MembershipState } from "./cluster/member.ts";
export type { Membership } from "./cluster/membership.ts";
export {
  EtcdError,
  type EtcdErrorCode,
  type EtcdErrorName,
  etcdErrors,
  watchRefusals,
} from "./common/errors.ts";
export type {
  AlarmRequest,
  AlarmType,
  ByteString,
  Compare,
  CompareResult,
  CompareTarget,
  DeleteRangeRequest,
  KeyRange,
  LeaseId,
  PutRequest,
  RangeRequest,
  RequestOp,
  SortOrder,
  SortTarget,
  TxnRequest,
  WatchCreateRequest,
} from "./common/requests.ts";
export { noLease } from "./common/requests.ts";
export type {
  DeleteRangeResponse,
  KeyValue,
  LeaseGrantResponse,
  LeaseTimeToLiveResponse,
  PutResponse,
  RangeResponse,
  ResponseOp,
  TxnResponse,
  WatchEvent,
  WatchResponse,
} from "./common/responses.ts";
export type { EtcdTotals } from "./common/store-counters.ts";
export { createEtcd } from "./create-etcd.ts";
export type {
  Etcd,
  EtcdCounts,
  EtcdOperation,
  EtcdOptions,
  MemberStore,
  ReplicatedEtcd,
} from "./etcd.ts";
export type { LeaseState } from "./lease/lease.ts";
export { createLeaseIds, type LeaseIdSource } from "./lease/lease-ids.ts";
export { promoteLeases } from "./lease/promote-leases.ts";
export type { History } from "./mvcc/restored-history.ts";
export type { EtcdState } from "./state.ts";
export type { Outbox, WatchStream } from "./watch/watch-stream.ts";
export type { WatcherFacts } from "./watch/watcher.ts";
