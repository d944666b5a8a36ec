import type { LinkDefect, Service, VerifyingClient } from "@leaderlab/check-model";
import { type Reception, receive } from "./arrivals.ts";
import {
  type Chooser,
  type EntryContext,
  findBackendDefects,
  findChooser,
  listPoolArrivals,
} from "./backends.ts";
import {
  findUnselectedNodes,
  listPublishedArrivals,
  type TracedService,
  traceServices,
} from "./trace-fronts.ts";
import { findPoolsAt, type TracedPool, tracePools } from "./trace-pools.ts";

/** How requests get from clients to the nodes of one group. */
export interface Entry {
  /** The proxy pools on the route, each with the mechanism that picks its node. */
  readonly pools: ReadonlyMap<TracedPool, Chooser>;
  /** The Services that clients dial. */
  readonly fronts: readonly TracedService[];
  /** The Services that rely on the readiness probe to select the leader. */
  readonly readinessServices: readonly Service[];
  /** The Services that a proxy uses only to find the pods, not to select the leader. */
  readonly discoveryServices: readonly Service[];
  /** Whether a Service is meant to select the leader by a label, but lacks it. */
  readonly lacksLeaderLabel?: boolean;
  readonly clients?: readonly VerifyingClient[];
  /** What happens to each connection at the port where it arrives. */
  readonly receptions: readonly Reception[];
  /** The defects between the clients and the first proxy or node. */
  readonly frontDefects: readonly LinkDefect[];
  /** The defects behind a proxy, and those of Services that clients do not dial. */
  readonly backendDefects: readonly LinkDefect[];
}

/** Follows clients' connections through Services, published ports and proxies to the nodes' ports. */
export function traceEntry(context: EntryContext): Entry {
  const proxyPools = tracePools(context);
  const pools = new Map(proxyPools.map((item) => [item, findChooser(item, proxyPools, context)]));
  const services = traceServices(proxyPools, context);
  const fronts = findClientServices(services, proxyPools);
  const choosesLeader = (pool: TracedPool) => pools.get(pool) !== "none";
  // These lead to the nodes without passing a proxy that picks the leader.
  const directServices = fronts.filter(({ arrivals, service, pods }) =>
    service.isHeadless
      ? pods.length > 0
      : arrivals.some(
          (item) =>
            context.nodes.has(item.host) && !findPoolsAt(item, proxyPools).some(choosesLeader),
        ),
  );
  const isEveryFrontDirect = directServices.length === fronts.length;
  // Bypassing the proxy is a defect only if no other Service leads to it.
  const bypasses = findBypasses(isEveryFrontDirect ? directServices : [], pools, context);
  const frontReceptions = [
    ...fronts.flatMap(({ arrivals }) => arrivals),
    ...listPublishedArrivals(proxyPools),
  ].map((arrival) => receive(arrival, proxyPools, context));
  const backendReceptions = proxyPools
    .flatMap(listPoolArrivals)
    .map((arrival) => receive(arrival, proxyPools, context));
  const findPortMistakes = (receptions: readonly Reception[]) =>
    receptions.flatMap(({ defect }) => defect ?? []);
  const readinessFronts = directServices.filter(
    (item) => item.leaderLabel === undefined && !bypasses.has(item) && !isForOnePod(item, context),
  );
  const choosingServices = listDialedServices(
    proxyPools.filter((pool) => pools.get(pool) === "service"),
  );
  const readinessBackends = services.filter(
    ({ service, leaderLabel }) => !leaderLabel && choosingServices.includes(service),
  );
  return {
    pools,
    fronts,
    readinessServices: [...readinessFronts, ...readinessBackends].map(({ service }) => service),
    discoveryServices: listDialedServices(
      proxyPools.filter((pool) => pools.get(pool) === "pool" || pools.get(pool) === "none"),
    ),
    receptions: [...frontReceptions, ...backendReceptions],
    frontDefects: [
      ...fronts.flatMap(({ defects }) => defects),
      ...bypasses.values(),
      ...(isEveryFrontDirect && proxyPools.length === 0
        ? findUnselectedNodes(directServices, context)
        : []),
      ...findPortMistakes(frontReceptions),
    ],
    backendDefects: [
      ...services.filter((item) => !fronts.includes(item)).flatMap(({ defects }) => defects),
      ...[...pools].flatMap(([item, chooser]) => findBackendDefects(item, chooser, context)),
      ...findPortMistakes(backendReceptions),
    ],
  };
}

function listDialedServices(pools: readonly TracedPool[]): readonly Service[] {
  return pools.flatMap(({ servers }) => servers).flatMap(({ service }) => service ?? []);
}

/** Finds the Services that clients dial, as opposed to those that a proxy dials. */
function findClientServices(
  services: readonly TracedService[],
  pools: readonly TracedPool[],
): readonly TracedService[] {
  const behindProxy = listDialedServices(pools);
  const candidates = services.filter(({ service }) => !behindProxy.includes(service));
  const loadBalancingServices = candidates.filter(({ service }) => !service.isHeadless);
  if (loadBalancingServices.length > 0 || pools.length > 0) return loadBalancingServices;
  // With no proxy or other Service, clients resolve a headless Service, which lists the ready pods.
  return candidates.filter(({ service }) => !service.publishesNotReady);
}

function isForOnePod({ pods }: TracedService, { nodes }: EntryContext): boolean {
  return pods.length === 1 && pods.every(({ host }) => nodes.has(host) && host.replicas > 1);
}

/** Finds the Services that bypass the proxy and so send clients to standbys. */
function findBypasses(
  directServices: readonly TracedService[],
  pools: ReadonlyMap<TracedPool, Chooser>,
  context: EntryContext,
): ReadonlyMap<TracedService, LinkDefect> {
  const [proxy] = [...pools].find(([, chooser]) => chooser === "pool") ?? [];
  if (proxy === undefined) return new Map();
  const { name, pod } = proxy.host;
  const labels = [...(pod?.labels ?? [])].map((label) => label.join(": ")).join(", ");
  const ports = [...pools.keys()].flatMap((item) =>
    (item.proxy.listeners ?? []).flatMap(({ port, pools: used }) =>
      port !== undefined && used.includes(item.pool.subject) ? [port] : [],
    ),
  );
  const target = `targetPort to ${ports.length === 0 ? "the proxy's port" : [...new Set(ports)].join(" or ")}`;
  const advice = context.nodes.has(proxy.host)
    ? `Set ${target}.`
    : `Set the selector to {${labels}}, and ${target}.`;
  const bypasses = directServices.filter(
    (item) =>
      context.includesStandbys(item.service) && !item.leaderLabel && !isForOnePod(item, context),
  );
  return new Map(
    bypasses.map((item) => {
      const { name: subject, selectorPosition: position } = item.service;
      const message = `${subject} sends clients straight to lnd's pods, standbys too, instead of to the proxy of ${name}`;
      return [item, { subject, message, advice, position }];
    }),
  );
}
