import { type Admission, createAdmission } from "./alarm/admission.ts";
import { type Alarm, AlarmStore } from "./alarm/alarm-store.ts";
import { leaseCost, putCost, Quota, txnCost } from "./alarm/quota.ts";
import { Access } from "./auth/access.ts";
import type { Auth } from "./auth/auth.ts";
import { AuthStore } from "./auth/auth-store.ts";
import { GuardedAuth } from "./auth/guarded-auth.ts";
import { BackendSize } from "./backend/backend-size.ts";
import type { KvHash } from "./backend/kv-hash.ts";
import { ClusterVersion } from "./cluster/cluster-version.ts";
import { Membership } from "./cluster/membership.ts";
import { MonotonicTime } from "./common/monotonic-time.ts";
import type {
  AlarmRequest,
  DeleteRangeRequest,
  LeaseId,
  PutRequest,
  RangeRequest,
  TxnRequest,
} from "./common/requests.ts";
import type {
  DeleteRangeResponse,
  LeaseGrantResponse,
  LeaseTimeToLiveResponse,
  PutResponse,
  RangeResponse,
  TxnResponse,
} from "./common/responses.ts";
import type { EtcdTotals } from "./common/store-counters.ts";
import {
  defaultMember,
  defaultQuotaBytes,
  maxExpiriesPerAdvance,
  maxSweptRevisions,
  ownVersion,
} from "./defaults.ts";
import type { EtcdCounts, EtcdOperation, EtcdOptions, MemberStore } from "./etcd.ts";
import type { LeaseCounter } from "./lease/lease.ts";
import { createLeaseIds } from "./lease/lease-ids.ts";
import { LeaseRequests } from "./lease/lease-requests.ts";
import { Lessor } from "./lease/lessor.ts";
import { memoryBytes } from "./mvcc/memory-size.ts";
import { MvccStore } from "./mvcc/mvcc-store.ts";
import { restoreHistory } from "./mvcc/restored-history.ts";
import type { WriteTxn } from "./mvcc/write-txn.ts";
import type { EtcdState } from "./state.ts";
import { checkTxn } from "./txn/check-txn.ts";
import { applyDeleteRange, checkDeleteRange } from "./txn/delete-range.ts";
import {
  applyPut,
  checkPut,
  needsPreviousRecord,
  requireLease,
  requirePrevious,
} from "./txn/put.ts";
import { applyRange, checkRange } from "./txn/range.ts";
import { applyTxn, isReadOnly } from "./txn/txn.ts";
import { WatchHub } from "./watch/watch-hub.ts";
import type { Outbox, WatchStream } from "./watch/watch-stream.ts";
import type { WatcherFacts } from "./watch/watcher.ts";

/** Creates an empty store. It holds no resources, so there is nothing to close. */
export function createEtcd(options: EtcdOptions = {}): MemberStore {
  return new InMemoryEtcd(options);
}

class InMemoryEtcd implements MemberStore {
  readonly auth: Auth;
  readonly access: Access;
  readonly #time: MonotonicTime;
  readonly #lessor: Lessor;
  readonly #leases: LeaseRequests;
  readonly #store: MvccStore;
  readonly #watches: WatchHub;
  readonly #alarms = new AlarmStore();
  readonly #size = new BackendSize();
  readonly #quota: Quota;
  readonly admission: Admission;
  readonly #maxTxnOps: number;
  readonly #meter: <R>(operation: EtcdOperation, work: () => R) => R;
  readonly members: Membership;
  readonly clusterVersion: ClusterVersion;
  readonly quotaBytes: number;
  #proposals = 0;

  constructor(options: EtcdOptions) {
    const startMs = options.nowMs ?? 0;
    const self = options.member ?? defaultMember;
    this.#time = new MonotonicTime(startMs);
    this.#lessor = new Lessor({
      tracksDeadlines: options.peers === undefined,
      minTtlSeconds: options.minLeaseTtlSeconds ?? 2,
      nextId: options.nextLeaseId ?? createLeaseIds({ memberId: self.id, startMs }),
      time: this.#time,
    });
    const authStore = new AuthStore(options.onLoginsEnd ?? (() => {}));
    this.access = new Access(authStore, this.#lessor);
    this.auth = new GuardedAuth({
      ...options,
      store: authStore,
      access: this.access,
      propose: (operation, apply) => this.#propose(operation, apply),
    });
    this.#store = new MvccStore(this.#lessor);
    this.#watches = new WatchHub(this.#store, {
      progressIntervalMs: options.watchProgressIntervalMs ?? 600_000,
      maxResponseBytes: options.maxWatchResponseBytes ?? 2 * 1024 * 1024,
      time: this.#time,
      access: this.access,
    });
    this.#leases = new LeaseRequests({
      lessor: this.#lessor,
      access: this.access,
      alarms: this.#alarms,
      counters: this.#store.counters,
      propose: (operation, apply) => this.#propose(operation, apply),
      write: (apply) => this.#write(apply),
    });
    this.#meter = options.meter ?? ((_operation, work) => work());
    this.#maxTxnOps = options.maxTxnOps ?? 128;
    const propose = (apply: () => void) => this.#propose(undefined, apply);
    this.members = new Membership({ ...options, self, propose });
    this.clusterVersion = new ClusterVersion({ time: this.#time, own: ownVersion, propose });
    const { maxMemoryBytes = Infinity } = options;
    this.quotaBytes = Math.min(options.quotaBytes || defaultQuotaBytes, maxMemoryBytes);
    const raiseAlarm = () => this.alarm({ action: "activate", memberId: self.id, type: "noSpace" });
    const isReplicated = !this.members.isAlone;
    this.#quota = new Quota({
      size: this.#size,
      quotaBytes: this.quotaBytes,
      memoryBytes: () => memoryBytes(this.#store.index, this.#lessor.size),
      maxMemoryBytes,
      isReplicated,
      onFull: options.onFull ?? (() => isReplicated || this.access.asServer(raiseAlarm)),
    });
    this.admission = createAdmission(this.#quota, this.#maxTxnOps);
  }

  get revision(): number {
    return this.#store.revision;
  }

  get compactRevision(): number {
    return this.#store.compactRevision;
  }

  get proposals(): number {
    return this.#proposals;
  }

  get counts(): EtcdCounts {
    const { index, log } = this.#store;
    return {
      keys: index.liveKeys,
      records: index.records,
      recordBytes: index.bytes,
      revisions: log.length,
      leases: this.#lessor.size,
      watchStreams: this.#watches.streamCount,
      watchers: this.#watches.watcherCount,
      unsyncedWatchers: this.#watches.unsyncedCount,
    };
  }

  get sizeBytes(): number {
    return this.#size.allocatedBytes;
  }

  get sizeInUseBytes(): number {
    return this.#size.inUseBytes;
  }

  get alarms(): readonly Alarm[] {
    return this.#alarms.list();
  }

  get totals(): EtcdTotals {
    return this.#store.counters;
  }

  range(request: RangeRequest): RangeResponse {
    checkRange(request);
    this.access.requireRead(request);
    return this.#counted(() => this.#meter("Range", () => applyRange(this.#store, request)));
  }

  put(request: PutRequest): PutResponse {
    return this.#quota.enforce(putCost(request), () => this.#put(request));
  }

  #put(request: PutRequest): PutResponse {
    checkPut(request);
    return this.#propose("Put", () => {
      this.#alarms.requireWritable();
      this.access.requirePut(request);
      requireLease(this.#lessor, request);
      if (needsPreviousRecord(request)) {
        this.#store.counters.countRange();
        requirePrevious(this.#store.get(request.key), request);
      }
      return this.#write((txn) => applyPut(txn, request));
    });
  }

  deleteRange(request: DeleteRangeRequest): DeleteRangeResponse {
    checkDeleteRange(request);
    return this.#propose("DeleteRange", () => {
      this.#alarms.requireNotCorrupt();
      this.access.requireDelete(request);
      return this.#write((txn) => applyDeleteRange(txn, request));
    });
  }

  txn(request: TxnRequest): TxnResponse {
    const cost = txnCost(request);
    return this.#quota.enforce(cost, () => this.#txn(request, cost));
  }

  #txn(request: TxnRequest, cost: number): TxnResponse {
    checkTxn(request, this.#maxTxnOps);
    const apply = () => {
      this.access.requireTxn(request);
      return this.#write((txn) => applyTxn(txn, request, this.#lessor));
    };
    if (isReadOnly(request)) return this.#counted(apply);
    return this.#propose("Txn", () => {
      if (cost > 0) this.#alarms.requireWritable();
      else this.#alarms.requireNotCorrupt();
      return apply();
    });
  }

  compact(revision: number): { readonly revision: number } {
    this.access.requireRoot();
    return this.#propose("Compaction", () => {
      this.#alarms.requireNotCorrupt();
      this.#store.compact(revision);
      this.#store.counters.countRange();
      this.#sweep(maxSweptRevisions);
      return { revision: this.revision };
    });
  }

  leaseGrant(id: LeaseId, ttlSeconds: number): LeaseGrantResponse {
    return this.#quota.enforce(leaseCost, () => this.#leases.grant(id, ttlSeconds));
  }

  leaseRevoke(id: LeaseId): void {
    this.#leases.revoke(id);
  }

  leaseKeepAlive(id: LeaseId): number {
    return this.#leases.keepAlive(id);
  }

  leaseTimeToLive(id: LeaseId, withKeys: boolean): LeaseTimeToLiveResponse {
    return this.#leases.timeToLive(id, withKeys);
  }

  leases(): LeaseId[] {
    return this.#leases.list();
  }

  leaseRemainingMs(id: LeaseId): number | undefined {
    return this.#lessor.remainingMs(id);
  }

  get leaseCounter(): LeaseCounter {
    return this.#lessor;
  }

  alarm(request: AlarmRequest): readonly Alarm[] {
    return this.#propose("Alarm", () => this.#alarms.apply(request));
  }

  hashKv(revision: number): KvHash {
    const hash = this.#meter("HashKV", () => this.#store.hashKv(revision));
    this.#size.update(this.#store.index.pageBytes);
    return hash;
  }

  defragment(): void {
    this.#meter("Defragment", () => {
      this.#sweep(Infinity);
      this.#size.defragment();
    });
  }

  exportState(): EtcdState {
    const records = [...this.#store.history()];
    this.#size.update(this.#store.index.pageBytes);
    return {
      revision: this.revision,
      compactRevision: this.compactRevision,
      records,
      leases: this.#lessor.export(),
      alarms: this.#alarms.list(),
      membership: this.members.export(),
      clusterVersion: this.clusterVersion.export(),
      auth: this.auth.exportState(),
      proposals: this.#proposals,
    };
  }

  importState(state: EtcdState): void {
    if (this.#watches.streamCount > 0) throw new Error("a watch stream is still open");
    this.#restore(state);
  }

  catchUpWith(state: EtcdState): void {
    this.#watches.markAllUnsynced();
    this.#restore(state);
  }

  #restore(state: EtcdState): void {
    const history = restoreHistory(state);
    this.clusterVersion.restore(state.clusterVersion);
    this.#store.restore(history);
    this.#lessor.restore(state.leases);
    for (const { key, lease } of this.#store.index.live()) this.#lessor.attach(lease, key);
    this.#alarms.restore(state.alarms);
    this.members.restore(state.membership);
    this.auth.importState(state.auth);
    this.#proposals = state.proposals;
    this.#size.update(this.#store.index.pageBytes);
    this.#size.defragment();
  }

  openWatchStream(outbox: Outbox): WatchStream {
    return this.#watches.openStream(outbox);
  }

  watchers(): readonly WatcherFacts[] {
    return this.#watches.watchers();
  }

  advance(nowMs: number): void {
    this.#watches.assertNotPushing();
    this.#time.moveTo(nowMs);
    // In a cluster, the leader proposes these changes, so that they do not depend on a local clock.
    if (this.members.isAlone) {
      this.#leases.expire(maxExpiriesPerAdvance);
      if ((this.clusterVersion.nextChangeMs ?? Infinity) <= nowMs) this.clusterVersion.change();
    }
    if (this.#store.sweepPending) this.#sweep(maxSweptRevisions);
    this.#watches.tick();
    this.#watches.sync();
  }

  nextDeadline(): number | undefined {
    const { nowMs } = this.#time;
    if (this.#store.sweepPending || this.#watches.hasWork) return nowMs;
    const { isAlone } = this.members;
    const canExpireLeases = isAlone && !this.#alarms.isCorrupt;
    const nextMs = Math.min(
      canExpireLeases ? (this.#lessor.nextExpiryMs ?? Infinity) : Infinity,
      this.#watches.nextTickMs ?? Infinity,
      isAlone ? (this.clusterVersion.nextChangeMs ?? Infinity) : Infinity,
    );
    return nextMs === Infinity ? undefined : Math.max(nowMs, nextMs);
  }

  #sweep(maxSteps: number): void {
    this.#store.sweep(maxSteps);
    this.#size.update(this.#store.index.pageBytes);
  }

  /** Counts a request as a proposal, even if it is then rejected, and applies it. */
  #propose<R>(operation: EtcdOperation | undefined, apply: () => R): R {
    this.#watches.assertNotPushing();
    this.access.rejectInvalidToken();
    this.#proposals += 1;
    if (operation === undefined) return apply();
    return this.#counted(() => this.#meter(operation, apply));
  }

  /** Counts the operations as one group. */
  #counted<R>(apply: () => R): R {
    try {
      return apply();
    } finally {
      this.#store.counters.endGroup();
    }
  }

  /**
   * Runs a write transaction. All key changes take this path, which notifies the watchers at once.
   */
  #write<R>(apply: (txn: WriteTxn) => R): R {
    const txn = this.#store.begin();
    const result = apply(txn);
    this.#store.commit(txn);
    if (txn.changes.length > 0) this.#size.update(this.#store.index.pageBytes);
    this.#watches.notify(txn.changes);
    return result;
  }
}
