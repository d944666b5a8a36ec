import { toGrpcHost } from "@leaderlab/rpc";
import { infoFormat, type LabInfo } from "../folder/lab-info.ts";
import type { StartedLab } from "./start-nodes.ts";

/** Collects the content of `lab.json`. */
export function describeLab(
  { cluster, nodes }: Pick<StartedLab, "cluster" | "nodes">,
  { id, apiUrl, listen, bitcoind = null }: Pick<LabInfo, "id" | "apiUrl" | "listen" | "bitcoind">,
): LabInfo {
  const { proxy, etcdEndpoints } = cluster.snapshot();
  return {
    format: infoFormat,
    version: 1,
    pid: process.pid,
    id,
    network: "regtest",
    apiUrl,
    listen,
    nodes: nodes.describe().map(({ state: _state, isPaused: _isPaused, ...node }) => node),
    proxy: proxy && {
      grpcHost: toGrpcHost(proxy.grpcAddress ?? ""),
      restUrl: cluster.proxy?.restUrl ?? "",
    },
    etcdEndpoints,
    bitcoind,
    ...(nodes.deps.real && { real: nodes.deps.real.programs.lnd }),
  };
}
