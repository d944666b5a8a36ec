export type { Admission, AdmittedRequest } from "./alarm/admission.ts";
export type { Alarm } from "./alarm/alarm-store.ts";
export type { Auth } from "./auth/auth.ts";
export type { AuthState } from "./auth/auth-records.ts";
export type { Caller, KnownCaller } from "./auth/caller.ts";
export type { Permission } from "./auth/permission.ts";
export type { KvHash } from "./backend/kv-hash.ts";
export { RecordEncoder, type StoredRecord, storedValueBytes } from "./backend/stored-record.ts";
export type { Member } from "./cluster/member.ts";
export { EtcdError, type EtcdErrorName, watchRefusals } from "./common/errors.ts";
export type {
  AlarmRequest,
  AlarmType,
  ByteString,
  Compare,
  DeleteRangeRequest,
  KeyRange,
  LeaseId,
  PutRequest,
  RangeRequest,
  RequestOp,
  TxnRequest,
  WatchCreateRequest,
} from "./common/requests.ts";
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
export { createEtcd } from "./create-etcd.ts";
export type { Etcd, EtcdOperation, EtcdOptions, MemberStore, ReplicatedEtcd } from "./etcd.ts";
export type { LeaseState } from "./lease/lease.ts";
export { createLeaseIds } from "./lease/lease-ids.ts";
export { promoteLeases } from "./lease/promote-leases.ts";
export type { EtcdState } from "./state.ts";
export type { Outbox, WatchStream } from "./watch/watch-stream.ts";
export type { WatcherFacts } from "./watch/watcher.ts";
