import { createSeededRandom, createSystemRandom, type Random } from "@leaderlab/clock";
import type { Etcd } from "@leaderlab/etcd-core";
import type { WithDurations } from "@leaderlab/options";
import type { RequestHistory } from "@leaderlab/rpc";
import type { Freezer } from "../api/listeners/freezer.ts";
import { silentLog } from "../common/log.ts";
import { memberIdentity } from "../common/member-identity.ts";
import { adaptState } from "../storage/backend/adapt-state.ts";
import type { DurableState, StateHolder } from "../storage/durable-state.ts";
import { serverTime } from "../storage/server-time.ts";
import { snapshotPosition } from "../storage/snapshot-position.ts";
import { standaloneConsensus } from "../storage/standalone-consensus.ts";
import type { Store } from "../storage/store.ts";
import { type Control, createControl } from "./control/control.ts";
import { createInspection, type Inspection } from "./control/inspection.ts";
import type { EtcdOptions, StopOptions } from "./etcd-options.ts";
import { mergeObjects } from "./merge-objects.ts";
import { openState } from "./open-state.ts";
import { readStopOptions } from "./read-stop-options.ts";
import { startServer } from "./start-server.ts";

/** A running etcd-compatible server, which a program can also inspect and control directly. */
export interface EtcdServer extends Inspection, Control, AsyncDisposable {
  /** The first client URL, such as `http://127.0.0.1:PORT`. */
  readonly endpoint: string;
  readonly endpoints: readonly string[];
  /** The recorded requests and responses. Using it throws if `history` was false. */
  readonly history: RequestHistory;
  /** The underlying store, for reading only. Its time reflects the last request. */
  readonly core: Etcd;
  /**
   * Closes the ports and all connections, and saves the state if `stateFile` is set. Rejects with
   * StateFileError if that fails.
   */
  stop(options?: WithDurations<StopOptions>): Promise<void>;
}

/** Starts a server without raft. `freezer` lets the caller stall its clients. */
export async function startStandalone(
  options: EtcdOptions,
  freezer?: Freezer,
): Promise<EtcdServer> {
  const { log = silentLog } = options;
  const time = serverTime(options.clock);
  const { clock } = time;
  if (time.mode === "virtual") log("warn", "time is virtual: it only changes when it is advanced");
  const random = options.random ?? createRandom(options.seed);
  const name = options.name ?? "default";
  const peerUrls = options.peerUrls ?? ["http://localhost:2380"];
  const identity = memberIdentity(peerUrls, options.clusterToken ?? "etcd-cluster");
  const self = { id: identity.memberId, name, peerUrls, clientUrls: [], isLearner: false };
  let durableState: DurableState | undefined;
  const server = await startServer(options, {
    clock,
    random,
    identity,
    self,
    ...(freezer && { freezer }),
    connect: ({ observed }) => standaloneConsensus(observed, self.id),
    load: async (store) => {
      durableState = await openState(options, toStateHolder(store, options));
      return durableState;
    },
  });
  const { store, endpoints, history, faults } = server;
  const { core } = store;
  core.members.publish(name, options.advertiseClientUrls ?? endpoints);
  const stop = async (stopOptions?: WithDurations<StopOptions>) => {
    await server.stop(readStopOptions(stopOptions));
    await durableState?.save();
  };
  return mergeObjects(
    { endpoint: endpoints[0] ?? "", endpoints, history, core, stop, [Symbol.asyncDispose]: stop },
    createInspection(store),
    createControl({ store, time, faults }),
  );
}

function toStateHolder(store: Store, { electionTimeoutMs }: EtcdOptions): StateHolder {
  return {
    restore(restored) {
      const state = adaptState(restored, { memberId: store.memberId, electionTimeoutMs });
      store.applyAsServer((core) => core.importState(state));
      return store.core.counts.keys;
    },
    snapshot: () => ({
      state: store.applyAsServer((core) => core.exportState()),
      position: snapshotPosition(store),
    }),
  };
}

function createRandom(seed: number | undefined): Random {
  return seed === undefined ? createSystemRandom() : createSeededRandom(seed);
}
