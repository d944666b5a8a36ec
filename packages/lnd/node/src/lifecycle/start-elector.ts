import type { Clock } from "@leaderlab/clock";
import { EtcdClientError } from "@leaderlab/election-core";
import type { LndConfig } from "../config/lnd-config.ts";
import type { HostEnvironment } from "../host/host-environment.ts";
import { logIn } from "../host/log-in.ts";
import { electionLogTexts } from "../leader/election-log.ts";
import { createEtcdElector, type LeaderElector } from "../leader/leader-elector.ts";
import type { Log } from "../log/log.ts";

/** lnd concatenates its namespace and the prefix without a separator. */
const electorPrefix = (config: LndConfig) =>
  `${config.db.etcd.namespace}${config.cluster.etcdElectionPrefix}`;

/** The dependencies of `startElector`. */
export interface ElectorDeps {
  readonly clock: Clock;
  readonly log: Log;
  readonly machine: Pick<HostEnvironment, "connectEtcd" | "heartbeatClock" | "beforeElection">;
}

/**
 * Connects to etcd and returns the node's elector. Rejects with an `EtcdSettingsError`, or with an
 * `EtcdClientError` if the node has an etcd user and cannot log in.
 * Mirrors: lnd cluster/etcd_elector.go.
 */
export async function startElector(
  config: LndConfig,
  deps: ElectorDeps,
  signal: AbortSignal,
): Promise<LeaderElector> {
  const { log, machine } = deps;
  const clock = machine.heartbeatClock ?? deps.clock;
  const { etcd } = config.db;
  if (machine.beforeElection) await machine.beforeElection(signal);
  log("INF", "LTND", electionLogTexts(config).usingElector);
  const client = machine.connectEtcd(etcd, [etcd.host], clock, "election");
  try {
    if (etcd.user !== "") await logIn(client, clock, signal);
  } catch (error) {
    client.close();
    if (error instanceof EtcdClientError) {
      log("ERR", "CLUS", `Unable to connect to etcd: ${error.message}`);
    }
    throw error;
  }
  log("INF", "CLUS", `Applied namespace to leader elector: ${etcd.namespace}`);
  return createEtcdElector({
    client,
    clock,
    prefix: electorPrefix(config),
    id: config.cluster.id,
    sessionTtlSeconds: config.cluster.leaderSessionTtlSeconds,
    closeClient: async () => client.close(),
  });
}
