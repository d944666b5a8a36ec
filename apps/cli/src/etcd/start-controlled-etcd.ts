import { controlEtcd } from "@leaderlab/cluster-core";
import type { ControllableEtcd, ControlledEtcd } from "@leaderlab/etcd-server";
import { startApiServer } from "@leaderlab/lab-core/api";
import { removeRunFolders } from "@leaderlab/lnd-node/run-folder";
import type { Terminal } from "../terminal/terminal.ts";

/**
 * Starts etcd together with its control API. Rejects with Node's error if a port is unavailable.
 */
export async function startControlledEtcd(
  etcd: ControllableEtcd,
  terminal: Pick<Terminal, "clock" | "random" | "onExit">,
): Promise<ControlledEtcd> {
  const { clock, random } = terminal;
  terminal.onExit(removeRunFolders);
  const cluster = await controlEtcd(etcd, random);
  try {
    const options = { cluster, clock, port: etcd.controlPort, hasPage: false };
    const control = await startApiServer(options);
    return {
      endpoints: cluster.etcdEndpoints,
      control: control.url.replace(/\/$/, ""),
      async stop() {
        await control.stop();
        await cluster.stop();
      },
    };
  } catch (error) {
    await cluster.stop();
    throw error;
  }
}
