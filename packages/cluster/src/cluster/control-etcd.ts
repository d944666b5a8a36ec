import { rmSync } from "node:fs";
import { createScaledClock, type Random } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import type { ControllableEtcd } from "@leaderlab/etcd-server";
import { createRunFolder } from "@leaderlab/lnd-sim/run-folder";
import { SocketsRuntime } from "../runtimes/sockets/sockets-runtime.ts";
import type { Cluster } from "./running-cluster.ts";
import { startClusterOn } from "./start-cluster.ts";

/**
 * Starts an etcd that was configured on the command line inside a cluster with no nodes, so that
 * its clock, links, faults and members can be controlled through the `Cluster` interface. Rejects
 * if that etcd fails to start.
 */
export async function controlEtcd(givenEtcd: ControllableEtcd, random: Random): Promise<Cluster> {
  const folder = createRunFolder("etcd");
  const runtime = new SocketsRuntime({
    clock: createScaledClock(createRealClock()),
    random,
    folder,
    givenEtcd,
    onClose: () => rmSync(folder, { recursive: true, force: true }),
  });
  try {
    const options = { nodes: 0, etcdMembers: givenEtcd.members };
    return await startClusterOn(runtime, options, { followsElection: false });
  } catch (error) {
    await runtime.close();
    throw error;
  }
}
