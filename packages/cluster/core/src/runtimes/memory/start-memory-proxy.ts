import { defaultTimings, LeaderTracker, stateConnectionOver } from "@leaderlab/leader-proxy";
import type { RuntimeProxy, RuntimeProxyOptions } from "../runtime-proxy.ts";
import type { NetworkHost } from "./memory-connection.ts";
import { MemoryEtcdClient } from "./memory-etcd-client.ts";
import type { MemoryNetwork } from "./memory-network.ts";
import { MemoryProxyListener } from "./memory-proxy-listener.ts";
import { createMemoryRpcClient } from "./memory-rpc-client.ts";

export interface MemoryProxyDeps {
  readonly network: MemoryNetwork;
  /** The proxy's own host. */
  readonly host: NetworkHost;
  /** The host that the proxy's clients run on. */
  readonly clientHost: NetworkHost;
  /** Returns a node's gRPC address. */
  readonly resolveAddress: (node: string) => string;
  readonly options: RuntimeProxyOptions;
}

const proxyAddress = "10.0.0.2:10009";

/** Starts a gRPC leader proxy on its own simulated host. */
export function startMemoryProxy(deps: MemoryProxyDeps): RuntimeProxy {
  const { network, host, clientHost, resolveAddress, options } = deps;
  const { settings, prefix, etcd } = options;
  const client =
    etcd &&
    new MemoryEtcdClient({
      host,
      dial: (callbacks) => network.dial(host, etcd.address, callbacks),
    });
  const tracker = new LeaderTracker({
    backends: options.backends.map((name) => ({
      name,
      grpcAddress: resolveAddress(name),
      restAddress: undefined,
    })),
    source: {
      connect: ({ grpcAddress }) =>
        stateConnectionOver(
          createMemoryRpcClient({
            host,
            dial: (callbacks) => network.dial(host, grpcAddress, callbacks),
          }),
        ),
    },
    clock: host.clock,
    ...(settings.contract && { contract: settings.contract }),
    ...(client && { election: { client, prefix } }),
    ...(settings.timings && { timings: settings.timings }),
  });
  const dialTimeoutMs = settings.timings?.checkTimeoutMs ?? defaultTimings.checkTimeoutMs;
  const listener = new MemoryProxyListener({
    network,
    host,
    address: proxyAddress,
    tracker,
    dialTimeoutMs,
  });
  tracker.start();
  return {
    tracker,
    grpcAddress: proxyAddress,
    restAddress: null,
    adminAddress: null,
    connect: () =>
      createMemoryRpcClient({
        host: clientHost,
        dial: (callbacks) => network.dial(clientHost, proxyAddress, callbacks),
      }),
    async stop() {
      listener.stop();
      await tracker.stop();
      client?.close();
    },
  };
}
