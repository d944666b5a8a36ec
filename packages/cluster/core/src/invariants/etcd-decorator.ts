import type {
  AlarmRequest,
  DeleteRangeRequest,
  Etcd,
  EtcdState,
  KvHash,
  LeaseGrantResponse,
  LeaseId,
  Outbox,
  PutRequest,
  RangeRequest,
  TxnRequest,
} from "@leaderlab/etcd-core";

/**
 * Forwards every call to an etcd state machine, so that subclasses can override a few. A `Proxy`
 * would be several times slower.
 */
export class EtcdDecorator implements Etcd {
  protected readonly core: Etcd;

  constructor(core: Etcd) {
    this.core = core;
  }

  get revision() {
    return this.core.revision;
  }

  get compactRevision() {
    return this.core.compactRevision;
  }

  get proposals() {
    return this.core.proposals;
  }

  get counts(): Etcd["counts"] {
    return this.core.counts;
  }

  get totals(): Etcd["totals"] {
    return this.core.totals;
  }

  get sizeBytes() {
    return this.core.sizeBytes;
  }

  get sizeInUseBytes() {
    return this.core.sizeInUseBytes;
  }

  get quotaBytes() {
    return this.core.quotaBytes;
  }

  get alarms() {
    return this.core.alarms;
  }

  get members(): Etcd["members"] {
    return this.core.members;
  }

  get clusterVersion(): Etcd["clusterVersion"] {
    return this.core.clusterVersion;
  }

  get auth() {
    return this.core.auth;
  }

  get access(): Etcd["access"] {
    return this.core.access;
  }

  range(request: RangeRequest) {
    return this.core.range(request);
  }

  put(request: PutRequest) {
    return this.core.put(request);
  }

  deleteRange(request: DeleteRangeRequest) {
    return this.core.deleteRange(request);
  }

  txn(request: TxnRequest) {
    return this.core.txn(request);
  }

  compact(revision: number) {
    return this.core.compact(revision);
  }

  leaseGrant(id: LeaseId, ttlSeconds: number): LeaseGrantResponse {
    return this.core.leaseGrant(id, ttlSeconds);
  }

  leaseRevoke(id: LeaseId, origin?: "client") {
    this.core.leaseRevoke(id, origin);
  }

  leaseKeepAlive(id: LeaseId) {
    return this.core.leaseKeepAlive(id);
  }

  leaseTimeToLive(id: LeaseId, withKeys: boolean) {
    return this.core.leaseTimeToLive(id, withKeys);
  }

  leases() {
    return this.core.leases();
  }

  leaseRemainingMs(id: LeaseId) {
    return this.core.leaseRemainingMs(id);
  }

  alarm(request: AlarmRequest) {
    return this.core.alarm(request);
  }

  hashKv(revision: number): KvHash {
    return this.core.hashKv(revision);
  }

  defragment() {
    this.core.defragment();
  }

  exportState() {
    return this.core.exportState();
  }

  importState(state: EtcdState) {
    this.core.importState(state);
  }

  openWatchStream(outbox: Outbox) {
    return this.core.openWatchStream(outbox);
  }

  watchers() {
    return this.core.watchers();
  }

  advance(nowMs: number) {
    this.core.advance(nowMs);
  }

  nextDeadline() {
    return this.core.nextDeadline();
  }
}
