import type { Clock } from "@leaderlab/clock";
import type { WatchResult } from "@leaderlab/election";
import {
  createEtcd,
  type Etcd,
  EtcdError,
  type EtcdState,
  type MemberStore,
} from "@leaderlab/etcd-core";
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
  readonly core: Etcd;
  readonly #store: MemberStore;
  readonly #clock: Clock;
  #index = 0;

  constructor(clock: Clock, maxTxnOps: number, wrapCore: (core: Etcd) => Etcd) {
    this.#clock = clock;
    this.#store = createEtcd({ nowMs: clock.now(), maxTxnOps, peers: [] });
    this.core = wrapCore(this.#store);
  }

  /**
   * Resets the store to `state`. Called when the cluster is restored from a dump, which starts a
   * new log.
   */
  readonly restore = (state: EtcdState): void => {
    this.#index = 0;
    this.#store.catchUpWith(state);
  };

  /** Called by every member. Only the first call for each index has an effect. */
  readonly apply = (index: number, { work }: Operation): void => {
    if (index <= this.#index) return;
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

  /** Returns a client that can only read and watch. */
  observe(): ClosableEtcdClient {
    const { core } = this;
    const rejectWrite = () => Promise.reject(new Error("the observer client is read-only"));
    return {
      get: async (request) => toPortRange(core.range(toCoreRead(request))),
      watch: (range, startRevision, signal) => {
        const inbox = new StreamInbox<WatchResult>(() => stream.close());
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
