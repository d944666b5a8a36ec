import { requireRealNextTick } from "@leaderlab/clock";
import { checkOptions, type WithDurations } from "@leaderlab/options";
import { applyFlags } from "./command/apply-flags.ts";
import { etcdOptionTable } from "./server/etcd-option-table.ts";
import type { EtcdOptions } from "./server/etcd-options.ts";
import { type EtcdServer, startStandalone } from "./server/etcd-server.ts";
import {
  type EtcdCluster,
  type EtcdClusterOptions,
  startEtcdCluster,
} from "./server/members/etcd-cluster.ts";

/**
 * Starts an etcd-compatible server in this process, by default on a free port and in real time. With
 * `members` it starts a cluster. Rejects with Node's error, such as EADDRINUSE, if an address is
 * unavailable, and with StateFileError if `stateFile` or `dataDir` is unusable.
 *
 * @example
 * await using etcd = await startEtcd({ clock: "virtual" });
 * const client = new Etcd3({ hosts: etcd.endpoint });
 * await client.lease(10, { autoKeepAlive: false }).put("lock").value("me");
 * await etcd.advance("11s"); // The lease expires, and the key with it.
 */
export function startEtcd(
  options: WithDurations<EtcdClusterOptions, "autoCompaction">,
): Promise<EtcdCluster>;
export function startEtcd(
  options?: WithDurations<EtcdOptions, "autoCompaction">,
): Promise<EtcdServer>;
export async function startEtcd(given?: unknown): Promise<EtcdServer | EtcdCluster> {
  requireRealNextTick();
  const options = applyFlags(checkOptions("startEtcd", given, etcdOptionTable));
  const { members } = options;
  return members === undefined
    ? startStandalone(options)
    : startEtcdCluster({ ...options, members });
}
