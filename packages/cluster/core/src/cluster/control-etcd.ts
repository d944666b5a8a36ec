import { rmSync } from "node:fs";
import { createScaledClock, type Random } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import type { ControllableEtcd } from "@leaderlab/etcd-server";
import { createRunFolder } from "@leaderlab/lnd-node/run-folder";
import { SocketsRuntime } from "../runtimes/sockets/sockets-runtime.ts";
import type { Cluster } from "./cluster-api.ts";
import { startClusterOn } from "./start-cluster.ts";

/**
 * Starts a standalone etcd and wraps it in a `Cluster` that has no lnd nodes. This gives `leaderlab
 * etcd` the cluster's controls for time, links, faults and members. Rejects if etcd fails to start.
 */
export async function controlEtcd(customEtcd: ControllableEtcd, random: Random): Promise<Cluster> {
  const folder = createRunFolder("etcd");
  const runtime = new SocketsRuntime({
    clock: createScaledClock(createRealClock()),
    random,
    folder,
    customEtcd,
    onClose: () => rmSync(folder, { recursive: true, force: true }),
  });
  try {
    const options = { nodes: 0, etcdMembers: customEtcd.members };
    return await startClusterOn(runtime, options, { watchesElection: false });
  } catch (error) {
    await runtime.close();
    throw error;
  }
}
