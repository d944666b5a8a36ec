import type { Clock } from "@leaderlab/clock";
import { EtcdClientError, type WatchResult } from "@leaderlab/election-core";
import { createEtcd, type Etcd, EtcdError, type EtcdState } from "@leaderlab/etcd-core";
import type { Operation } from "@leaderlab/etcd-member";
import type { ClosableEtcdClient } from "../cluster-runtime.ts";
import { toCoreRange, toCoreRead, toPortRange, toPortWatch } from "../memory/etcd-conversions.ts";
import { StreamInbox } from "../memory/stream-inbox.ts";

/**
 * The cluster's committed state, regardless of which members are down or partitioned. Each
 * operation is applied here as soon as any member has applied it. Only the lab reads this store,
 * never a client.
 */
export class CommittedStore {
  core: Etcd;
  readonly #createCore: (state?: EtcdState) => Etcd;
  /** The open watches, each with the state machine that it watches. */
  readonly #watches = new Map<StreamInbox<WatchResult>, Etcd>();
  readonly #clock: Clock;
  #index = 0;

  constructor(clock: Clock, maxTxnOps: number, wrapCore: (core: Etcd) => Etcd) {
    this.#clock = clock;
    this.#createCore = (state) => {
      const store = createEtcd({ nowMs: clock.now(), maxTxnOps, peers: [] });
      if (state !== undefined) store.catchUpWith(state);
      return wrapCore(store);
    };
    this.core = this.#createCore();
  }

  /**
   * Replaces the store with one that holds `state`. Called when the cluster is wiped or restored from
   * a dump, which starts a new log.
   */
  readonly restore = (state: EtcdState): void => {
    this.#index = 0;
    this.core = this.#createCore(state);
  };

  /** Called by every member. Only the first call for each index has an effect. */
  readonly apply = (index: number, { work }: Operation): void => {
    if (index <= this.#index) return;
    if (this.#index === 0) this.#endStaleWatches();
    this.#index = index;
    this.core.advance(this.#clock.now());
    try {
      work(this.core);
    } catch (error) {
      // The members fail with the same error, and the member that received the request returns it
      // to the client.
      if (!(error instanceof EtcdError)) throw error;
    }
  };

  /** Makes the watchers of a replaced store list the keys again, as after a compaction. */
  #endStaleWatches(): void {
    for (const [inbox, core] of this.#watches) {
      if (core === this.core) continue;
      this.#watches.delete(inbox);
      inbox.fail(new EtcdClientError("OUT_OF_RANGE", "etcd was restored"));
    }
  }

  /** Returns a client that can only read and watch. */
  observe(): ClosableEtcdClient {
    const { core } = this;
    const rejectWrite = () => Promise.reject(new Error("the observer client is read-only"));
    return {
      get: async (request) => toPortRange(core.range(toCoreRead(request))),
      watch: (range, startRevision, signal) => {
        const close = () => {
          this.#watches.delete(inbox);
          stream.close();
        };
        const inbox: StreamInbox<WatchResult> = new StreamInbox(close);
        signal.addEventListener("abort", close, { once: true });
        this.#watches.set(inbox, core);
        const stream = core.openWatchStream({
          push(response) {
            inbox.push(toPortWatch(response));
            return true;
          },
        });
        signal.addEventListener("abort", () => inbox.abort(signal.reason), { once: true });
        stream.create({ ...toCoreRange(range), startRevision });
        return inbox;
      },
      txn: rejectWrite,
      deleteRange: rejectWrite,
      grant: rejectWrite,
      revoke: rejectWrite,
      keepAlive() {
        throw new Error("the observer client is read-only");
      },
      close: () => {},
    };
  }
}
