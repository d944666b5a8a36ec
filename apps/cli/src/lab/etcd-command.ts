import type { ClusterSnapshot } from "@leaderlab/cluster-core";
import { UsageError } from "@leaderlab/options";
import type { LabApi } from "./lab-api.ts";
import type { LabCommandResult } from "./lab-command.ts";

/** Applies a node command's action to all of etcd. Stopping it is always abrupt, like a crash. */
export async function controlEtcd(api: LabApi, action: string): Promise<LabCommandResult> {
  if (action === "pause" || action === "resume") {
    throw new UsageError(`cannot ${action} all of etcd; name a member, such as etcd-1`);
  }
  if (action === "restart") await api.post("etcd/stop");
  const path = action.endsWith("start") ? "etcd/start" : "etcd/stop";
  const { isEtcdRunning, etcdEndpoints } = await api.post<ClusterSnapshot>(path);
  const text = `etcd at ${etcdEndpoints.join(", ")} ${isEtcdRunning ? "runs" : "is down"}`;
  return { json: { isEtcdRunning, etcdEndpoints }, text };
}
