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

/** Why etcd is changing keys. */
export type ChangeCause = "expiry" | "client" | "revocation";

/** Observes a core, or replaces some of its work. */
export interface CoreObserver {
  /** Advances the core's time. */
  advance(nowMs: number): void;
  /** Runs work that changes keys. */
  during<T>(cause: ChangeCause, work: () => T): T;
  /** A lease has this much time from now on. */
  promised(lease: LeaseId, ttlSeconds: number): void;
  revoked(lease: LeaseId): void;
  /** The state is about to be exported, as at the end of a process. */
  left(): void;
  /** Imports a state into the core. */
  restore(state: EtcdState): void;
  /** Opens a watch stream on the core. */
  openStream(outbox: Outbox): WatchStream;
}

/** A core with an observer. */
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
    return this.#observer.during("client", () => this.core.put(request));
  }

  override deleteRange(request: DeleteRangeRequest) {
    return this.#observer.during("client", () => this.core.deleteRange(request));
  }

  override txn(request: TxnRequest) {
    return this.#observer.during("client", () => this.core.txn(request));
  }

  override leaseRevoke(id: LeaseId) {
    this.#observer.during("revocation", () => this.core.leaseRevoke(id));
    this.#observer.revoked(id);
  }

  override leaseGrant(id: LeaseId, ttlSeconds: number) {
    const granted = this.core.leaseGrant(id, ttlSeconds);
    this.#observer.promised(granted.id, granted.ttlSeconds);
    return granted;
  }

  override leaseKeepAlive(id: LeaseId) {
    const ttlSeconds = this.core.leaseKeepAlive(id);
    if (ttlSeconds > 0) this.#observer.promised(id, ttlSeconds);
    return ttlSeconds;
  }

  override exportState() {
    this.#observer.left();
    return this.core.exportState();
  }

  override importState(state: EtcdState) {
    this.#observer.restore(state);
  }

  override openWatchStream(outbox: Outbox) {
    return this.#observer.openStream(outbox);
  }
}
