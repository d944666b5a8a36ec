import type { RewriteTargets } from "@leaderlab/check-proxies";
import { startLeaderProxy } from "@leaderlab/leader-proxy";
import type { ProxyLab } from "./proxy-lab.ts";

/** A `leaderlab proxy` in front of the test cluster, listening on free ports of 127.0.0.1. */
export interface LeaderProxyProcess {
  readonly addresses: RewriteTargets["leaderProxy"];
  stop(): Promise<void>;
}

/** Starts `leaderlab proxy` for the test cluster. It relies on health checks only, not on etcd. */
export async function startLeaderProxyProcess(lab: ProxyLab): Promise<LeaderProxyProcess> {
  const host = "127.0.0.1";
  const ephemeralAddress = { host, port: 0 };
  const proxy = await startLeaderProxy({
    clock: lab.clock,
    backends: lab.backends.map((addresses, index) => ({
      name: `lnd-${index + 1}`,
      grpcAddress: `${addresses.host}:${addresses.grpcPort}`,
      restAddress: `${addresses.host}:${addresses.restPort}`,
    })),
    grpc: ephemeralAddress,
    rest: ephemeralAddress,
    admin: ephemeralAddress,
    onFault: (error) => {
      throw error;
    },
  });
  const parsePort = (address: string | undefined) =>
    Number(address?.slice(address.lastIndexOf(":") + 1));
  return {
    addresses: {
      host,
      grpcPort: parsePort(proxy.grpcAddress),
      restPort: parsePort(proxy.restAddress),
      adminPort: parsePort(proxy.adminAddress),
    },
    stop: () => proxy.stop(),
  };
}
