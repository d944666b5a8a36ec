import type { Clock } from "@leaderlab/clock";
import type { PortReservations } from "@leaderlab/rpc/ports";
import type { EtcdServer } from "../server/etcd-server.ts";
import type { ClusterHooks, EtcdCluster } from "../server/members/etcd-cluster.ts";
import type { EtcdConfig } from "./config/etcd-config.ts";
import { startClusterFromConfig } from "./start-cluster-from-config.ts";
import { type ControlledProcess, startEtcdFromConfig } from "./start-from-config.ts";
import type { StartupDeps } from "./startup.ts";

/** An etcd configured from a command line, which the control API starts, stops and restarts. */
export interface ControllableEtcd {
  /** The port of the control API. 0 picks a free one. */
  readonly controlPort: number;
  readonly members: number;
  readonly maxTxnOps: number;
  /** How long open calls may take to finish during shutdown. */
  readonly graceMs: number;
  /** Starts a single-member etcd. */
  startServer(options: ControlledProcess): Promise<EtcdServer>;
  /** Starts a multi-member cluster. */
  startMembers(clock: Clock, hooks: ClusterHooks): Promise<EtcdCluster>;
}

/** A running etcd with its control API. */
export interface ControlledEtcd {
  readonly endpoints: readonly string[];
  /** The control API's URL, such as `http://127.0.0.1:PORT`. */
  readonly control: string;
  /** Stops the control API and etcd. Rejects with StateFileError if the state cannot be saved. */
  stop(): Promise<void>;
}

/** The shutdown grace period. etcd waits 7 s, but open streams rarely finish on their own. */
export const graceMs = 1000;

/** Wraps a configuration so that the control API can start it. */
export function controllableEtcd(
  config: EtcdConfig,
  deps: StartupDeps,
  reservations: PortReservations,
): ControllableEtcd {
  return {
    controlPort: Number(config.control),
    members: config.members,
    maxTxnOps: config.maxTxnOps,
    graceMs,
    startServer: ({ clock, ...controlled }) =>
      startEtcdFromConfig(config, { ...deps, clock }, { ...controlled, reservations }),
    startMembers: (clock, hooks) => startClusterFromConfig(config, { ...deps, clock }, hooks),
  };
}
