import type { ClientAccess } from "@leaderlab/check-model";
import { stripKind, type Topology } from "./topology.ts";
import type { Entry } from "./trace-entry.ts";

/** Lists the names that clients dial, if known, and determines whether they see lnd's certificate. */
export function describeAccess(
  { fronts, pools, clients }: Entry,
  { nodes }: Topology,
): ClientAccess {
  const traced = [...pools.keys()];
  const compose = traced[0]?.host.compose;
  const namespace = [...nodes.keys()][0]?.pod?.namespace ?? "default";
  const isExternal =
    fronts.some(({ service }) => service.isExternal) || (compose?.ports.length ?? 0) > 0;
  const serviceNames = fronts.flatMap(({ service }) => {
    const qualified = `${stripKind(service)}.${service.namespace ?? namespace}`;
    return [stripKind(service), qualified, `${qualified}.svc`, `${qualified}.svc.cluster.local`];
  });
  const outermost = traced.filter(({ proxy }) => proxy === traced[0]?.proxy);
  const innermost = traced.findLast(({ pool }) => pool.transport !== undefined);
  const [frontNamespace, ...others] = new Set(fronts.map(({ service }) => service.namespace));
  return {
    clients,
    // Helm renders `default` for a release whose namespace is not given.
    namespace: frontNamespace === "default" || others.length > 0 ? undefined : frontNamespace,
    names: isExternal ? [] : [...serviceNames, ...[...(compose?.networks.values() ?? [])].flat()],
    terminatesTls:
      outermost.length > 0 && outermost.every(({ pool }) => pool.transport !== undefined),
    // Of the proxies that terminate TLS, only the one nearest to the nodes sees their certificates.
    verifiesNodes: traced.some(
      ({ proxy, pool }) => proxy === innermost?.proxy && pool.verifiesServers,
    ),
  };
}
