import { createSeededRandom, createSystemRandom, type Random } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import type { Etcd } from "@leaderlab/etcd-core";
import { checkOptions } from "@leaderlab/options";
import type { RequestHistory } from "@leaderlab/rpc";
import { requireFreePorts } from "../api/listeners/listeners.ts";
import { type Log, silentLog } from "../common/log.ts";
import { memberIdentity } from "../common/member-identity.ts";
import { type DurableState, openDurableState } from "../storage/durable-state.ts";
import { serverTime } from "../storage/server-time.ts";
import { standaloneConsensus } from "../storage/standalone-consensus.ts";
import type { Store } from "../storage/store.ts";
import { type Control, createControl } from "./control/control.ts";
import { createInspection, type Inspection } from "./control/inspection.ts";
import { etcdOptionTable } from "./etcd-option-table.ts";
import type { EtcdOptions, StopOptions } from "./etcd-options.ts";
import {
  type EtcdCluster,
  type EtcdClusterOptions,
  startEtcdCluster,
} from "./members/etcd-cluster.ts";
import { mergeObjects } from "./merge-objects.ts";
import { startServer } from "./start-server.ts";

/** A running etcd-compatible server, which a program can also inspect and control directly. */
export interface EtcdServer extends Inspection, Control, AsyncDisposable {
  /** The first address it listens on, as `http://127.0.0.1:PORT` or `https://…`. */
  readonly endpoint: string;
  readonly endpoints: readonly string[];
  /** The requests of clients and the responses. Throws an Error when none are kept. */
  readonly history: RequestHistory;
  /** The store itself, for reading only: its time is that of the last request. */
  readonly core: Etcd;
  /**
   * Closes the port and every connection. The state is lost, or in the `stateFile`; rejects with StateFileError when
   * that cannot be written.
   */
  stop(options?: StopOptions): Promise<void>;
}

/**
 * Starts a server, by default on a free port in real time. Rejects with Node's error (EADDRINUSE …) when an address is
 * not available, and with StateFileError when `stateFile` or `dataDir` is unusable; then nothing stays open.
 */
export function startEtcd(options: EtcdClusterOptions): Promise<EtcdCluster>;
export function startEtcd(options?: EtcdOptions): Promise<EtcdServer>;
export function startEtcd(options: EtcdOptions = {}): Promise<EtcdServer | EtcdCluster> {
  const { members } = options;
  return members === undefined ? startAlone(options) : startEtcdCluster({ ...options, members });
}

async function startAlone(options: EtcdOptions): Promise<EtcdServer> {
  checkOptions("startEtcd", options, etcdOptionTable);
  const { log = silentLog } = options;
  const time = serverTime(options.clock);
  const { clock } = time;
  if (time.mode === "virtual") log("warn", "time is virtual: it only changes when it is advanced");
  const random = options.random ?? chance(options.seed);
  const name = options.name ?? "default";
  const peerUrls = options.peerUrls ?? ["http://localhost:2380"];
  const identity = memberIdentity(peerUrls, options.clusterToken ?? "etcd-cluster");
  const self = { id: identity.memberId, name, peerUrls, clientUrls: [], isLearner: false };
  let durable: DurableState | undefined;
  const served = await startServer(options, {
    clock,
    random,
    identity,
    self,
    connect: ({ observed }) => standaloneConsensus(observed, self.id),
    load: async (store) => {
      durable = await openState(options, { store, log });
      return durable;
    },
  });
  const { store, endpoints, history, faults } = served;
  const { core } = store;
  core.members.publish(name, options.advertiseClientUrls ?? endpoints);
  const stop = async (how?: StopOptions) => {
    await served.stop(how);
    await durable?.save();
  };
  return mergeObjects(
    { endpoint: endpoints[0] ?? "", endpoints, history, core, stop, [Symbol.asyncDispose]: stop },
    createInspection(store),
    createControl({ store, time, faults }),
  );
}

function openState(
  options: EtcdOptions,
  parts: { readonly store: Store; readonly log: Log },
): Promise<DurableState> {
  const { stateFile: path, dataDir, electionTimeoutMs, startSignal: signal } = options;
  const beforeWait = () => requireFreePorts(options);
  const waitClock = createRealClock();
  return openDurableState({
    ...parts,
    path,
    dataDir,
    electionTimeoutMs,
    waitClock,
    signal,
    beforeWait,
  });
}

/** Randomness from a seed, or from the system. */
function chance(seed: number | undefined): Random {
  return seed === undefined ? createSystemRandom() : createSeededRandom(seed);
}
