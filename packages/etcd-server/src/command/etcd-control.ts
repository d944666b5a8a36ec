import type { Clock } from "@leaderlab/clock";
import type { EtcdServer } from "../server/etcd-server.ts";
import type { ClusterHooks, EtcdCluster } from "../server/members/etcd-cluster.ts";
import type { EtcdConfig } from "./config/etcd-config.ts";
import { startClusterFromConfig } from "./start-cluster-from-config.ts";
import {
  type ControlledProcess,
  type StartParts,
  startEtcdFromConfig,
} from "./start-from-config.ts";

/** An etcd that a command line describes, to be started by whoever controls it. */
export interface ControllableEtcd {
  /** The port of the control; 0 for a free one. */
  readonly controlPort: number;
  readonly members: number;
  readonly maxTxnOps: number;
  /** How long clients may take to leave when it ends. */
  readonly graceMs: number;
  /** Starts a process of an etcd with one member. */
  startServer(wanted: ControlledProcess): Promise<EtcdServer>;
  /** Starts an etcd of several members. */
  startMembers(clock: Clock, hooks: ClusterHooks): Promise<EtcdCluster>;
}

/** An etcd that runs, and is controlled over HTTP. */
export interface ControlledEtcd {
  readonly endpoints: readonly string[];
  /** `http://127.0.0.1:PORT` */
  readonly control: string;
  /** Ends the control and the etcd. Rejects with StateFileError when the state cannot be written. */
  stop(): Promise<void>;
}

/** How long clients may take to leave. etcd waits 7 s for open streams, which rarely end by themselves. */
export const graceMs = 1000;

/** The etcd of a configuration, as somebody who controls it starts it. */
export function controllableEtcd(config: EtcdConfig, parts: StartParts): ControllableEtcd {
  return {
    controlPort: Number(config.control),
    members: config.members,
    maxTxnOps: config.maxTxnOps,
    graceMs,
    startServer: ({ clock, ...controlled }) =>
      startEtcdFromConfig(config, { ...parts, clock, controlled }),
    startMembers: (clock, hooks) => startClusterFromConfig(config, { ...parts, clock, hooks }),
  };
}
