import { rmSync } from "node:fs";
import { createScaledClock, type Random } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import type { ControllableEtcd } from "@leaderlab/etcd-server";
import { createRunFolder } from "@leaderlab/lnd-sim/run-folder";
import { SocketsRuntime } from "../runtimes/sockets/sockets-runtime.ts";
import type { Cluster } from "./running-cluster.ts";
import { startClusterOn } from "./start-cluster.ts";

/**
 * Starts an etcd that a command line describes as the etcd of a cluster without nodes, so that its time, links, faults
 * and members are controlled like those of any cluster. Rejects with what the start of that etcd rejects with.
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
