import type {
  DeleteRangeRequest,
  Etcd,
  EtcdState,
  LeaseId,
  Outbox,
  PutRequest,
  TxnRequest,
  WatchStream,
} from "@leaderlab/etcd-core";
import { EtcdDecorator } from "./etcd-decorator.ts";

/** The reason for a change to etcd's keys. */
export type ChangeCause = "expiry" | "client" | "revocation";

/** Hooks that observe or replace calls to etcd's state machine. */
export interface CoreObserver {
  /** Advances the core's time. */
  advance(nowMs: number): void;
  /** Runs `work`, which may change keys for the given reason. */
  withCause<T>(cause: ChangeCause, work: () => T): T;
  /** Called when a lease is granted or renewed. */
  onLeaseRenewed(lease: LeaseId, ttlSeconds: number): void;
  onLeaseRevoked(lease: LeaseId): void;
  /** Called before the state is exported, as it is on shutdown. */
  onExport(): void;
  /** Imports a state into the core. */
  restore(state: EtcdState): void;
  /** Opens a watch stream on the core. */
  openStream(outbox: Outbox): WatchStream;
}

/** An etcd state machine that reports to a `CoreObserver`. */
export class ObservedEtcd extends EtcdDecorator {
  readonly #observer: CoreObserver;

  constructor(core: Etcd, observer: CoreObserver) {
    super(core);
    this.#observer = observer;
  }

  override advance(nowMs: number) {
    this.#observer.advance(nowMs);
  }

  override put(request: PutRequest) {
    return this.#observer.withCause("client", () => this.core.put(request));
  }

  override deleteRange(request: DeleteRangeRequest) {
    return this.#observer.withCause("client", () => this.core.deleteRange(request));
  }

  override txn(request: TxnRequest) {
    return this.#observer.withCause("client", () => this.core.txn(request));
  }

  override leaseRevoke(id: LeaseId, origin?: "client") {
    this.#observer.withCause("revocation", () => this.core.leaseRevoke(id, origin));
    this.#observer.onLeaseRevoked(id);
  }

  override leaseGrant(id: LeaseId, ttlSeconds: number) {
    const granted = this.core.leaseGrant(id, ttlSeconds);
    this.#observer.onLeaseRenewed(granted.id, granted.ttlSeconds);
    return granted;
  }

  override leaseKeepAlive(id: LeaseId) {
    const ttlSeconds = this.core.leaseKeepAlive(id);
    if (ttlSeconds > 0) this.#observer.onLeaseRenewed(id, ttlSeconds);
    return ttlSeconds;
  }

  override exportState() {
    this.#observer.onExport();
    return this.core.exportState();
  }

  override importState(state: EtcdState) {
    this.#observer.restore(state);
  }

  override openWatchStream(outbox: Outbox) {
    return this.#observer.openStream(outbox);
  }
}
