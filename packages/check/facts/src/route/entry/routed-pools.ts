import { findRestApi, type PoolFacts, type ProxiedPool, peerPort } from "@leaderlab/check-model";
import { apis } from "../../common/sockets.ts";
import { observePools } from "../../pools/pool-facts.ts";
import { type Chooser, listReached } from "./backends.ts";
import type { Topology } from "./topology.ts";
import { checksPeerPorts, findApi, listEndpoints, type TracedPool } from "./trace-pools.ts";

/** Runs the traffic and health checks of a route's pools against simulated nodes. */
export function observeRoutedPools(
  choosers: ReadonlyMap<TracedPool, Chooser>,
  topology: Topology,
): Promise<readonly PoolFacts[]> {
  const [node] = topology.nodes.values();
  const pools = [...choosers]
    .filter(([{ proxy }]) => proxy.kind !== "leaderlab proxy")
    .map(([traced, chooser]) => toResolvedPool(traced, chooser, topology));
  // Other links report a missing REST API or peer port, so the simulated node keeps its defaults.
  const entries =
    node?.entries.filter(({ name }) => !/^(?:norest|nolisten|listen)$/.test(name)) ?? [];
  const restApi = findRestApi([...topology.nodes.values()]);
  return observePools(pools, entries, restApi && { ...restApi, ports: [apis.REST.port] });
}

/** Converts a pool for the proxy rules. They recognize lnd by its default ports, so custom ports are mapped to those. */
function toResolvedPool(traced: TracedPool, chooser: Chooser, topology: Topology): ProxiedPool {
  const { pool, servers, api } = traced;
  const [first] = servers;
  if (first === undefined || listEndpoints(traced).length === 0) return pool;
  const nextHop = listEndpoints(traced).flatMap(({ host }) => host.proxies);
  if (chooser === "proxy") {
    // Only `leaderlab proxy` is certain to pass lnd's TLS through.
    const passesTls = nextHop.every(({ kind }) => kind === "leaderlab proxy");
    const { transport: _transport, ...rest } = pool;
    const { position } = pool;
    return passesTls
      ? { ...pool, saysLeaderProxy: true }
      : { ...rest, check: { kind: "none", position }, choosesElsewhere: true };
  }
  const port = api === undefined ? first.server.port : apis[api].port;
  const count = chooser === "pool" ? Math.max(servers.length, listReached(traced).length) : 1;
  const checked = first.check?.endpoints[0];
  const checkedApi = checked && (findApi(checked, topology) ?? "REST");
  return {
    ...pool,
    servers: Array.from({ length: count }, (_, index) => {
      // The `listen` link has already verified each server's check port.
      const { checkPort: _checkPort, ...server } = (servers[index] ?? first).server;
      return { ...server, ...(port !== undefined && { port }) };
    }),
    ...(pool.check.kind === "http" &&
      checkedApi && { check: { ...pool.check, port: apis[checkedApi].port } }),
    ...(pool.check.kind === "tcp" && {
      check: { ...pool.check, port: checksPeerPorts(traced) ? peerPort : apis.gRPC.port },
    }),
  };
}
