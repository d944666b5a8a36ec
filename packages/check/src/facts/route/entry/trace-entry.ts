import type { Service } from "../../../model/deployment/workload.ts";
import type { LinkDefect, VerifyingClient } from "../../../model/route/resolved-route.ts";
import { type Reception, receive } from "./arrivals.ts";
import type { Chooser, EntryContext } from "./backends.ts";
import { findBackendDefects, findChooser, listPoolArrivals } from "./backends.ts";
import type { TracedService } from "./trace-fronts.ts";
import { findUnselectedNodes, listPublishedArrivals, traceServices } from "./trace-fronts.ts";
import { findPoolsAt, type TracedPool, tracePools } from "./trace-pools.ts";

/** How requests get from clients to the nodes of one group. */
export interface Entry {
  /** The proxy pools on the route, each with the mechanism that picks its node. */
  readonly pools: ReadonlyMap<TracedPool, Chooser>;
  readonly fronts: readonly TracedService[];
  readonly readinessServices: readonly Service[];
  readonly discoveryServices: readonly Service[];
  /** Whether a Service is meant to select the leader by a label, but lacks it. */
  readonly lacksLeaderLabel?: boolean;
  readonly clients?: readonly VerifyingClient[];
  readonly receptions: readonly Reception[];
  readonly frontDefects: readonly LinkDefect[];
  readonly backendDefects: readonly LinkDefect[];
}

/** Follows clients' connections through Services, published ports and proxies to the nodes' ports. */
export function traceEntry(context: EntryContext): Entry {
  const traced = tracePools(context);
  const pools = new Map(traced.map((item) => [item, findChooser(item, traced, context)]));
  const listServices = (...choosers: readonly Chooser[]) =>
    [...pools]
      .filter(([, chooser]) => choosers.includes(chooser))
      .flatMap(([{ servers }]) => servers.flatMap(({ service }) => service ?? []));
  const discoveryServices = listServices("pool", "none");
  const behindProxy = listServices("pool", "none", "service", "proxy");
  const services = traceServices(traced, context);
  const clientFacing = services.filter(({ service }) => !behindProxy.includes(service));
  const balanced = clientFacing.filter(({ service }) => !service.isHeadless);
  // With no proxy or other Service, clients resolve a headless Service, which lists the ready pods.
  const fronts =
    balanced.length > 0 || traced.length > 0
      ? balanced
      : clientFacing.filter(({ service }) => !service.publishesNotReady);
  const choosesLeader = (pool: TracedPool) => pools.get(pool) !== "none";
  const direct = fronts.filter(({ arrivals, service, pods }) =>
    service.isHeadless
      ? pods.length > 0
      : arrivals.some(
          (item) => context.nodes.has(item.host) && !findPoolsAt(item, traced).some(choosesLeader),
        ),
  );
  const bypasses = findBypasses(direct, fronts, pools, context);
  const frontReceptions = [
    ...fronts.flatMap(({ arrivals }) => arrivals),
    ...listPublishedArrivals(traced),
  ].map((arrival) => receive(arrival, traced, context));
  const backendReceptions = traced
    .flatMap(listPoolArrivals)
    .map((arrival) => receive(arrival, traced, context));
  const findPortMistakes = (receptions: readonly Reception[]) =>
    receptions.flatMap(({ defect }) => defect ?? []);
  const readinessFronts = direct.filter(
    (item) => item.leaderLabel === undefined && !bypasses.has(item) && !isForOnePod(item, context),
  );
  const readinessBackends = services.filter(
    ({ service, leaderLabel }) => !leaderLabel && listServices("service").includes(service),
  );
  return {
    pools,
    fronts,
    readinessServices: [...readinessFronts, ...readinessBackends].map(({ service }) => service),
    discoveryServices,
    receptions: [...frontReceptions, ...backendReceptions],
    frontDefects: [
      ...fronts.flatMap(({ defects }) => defects),
      ...bypasses.values(),
      ...(direct.length === fronts.length && traced.length === 0
        ? findUnselectedNodes(direct, context)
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

function isForOnePod({ pods }: TracedService, { nodes }: EntryContext): boolean {
  return pods.length === 1 && pods.every(({ host }) => nodes.has(host) && host.replicas > 1);
}

/** Finds the Services that bypass the proxy and so send clients to standbys, unless another Service leads to the proxy. */
function findBypasses(
  direct: readonly TracedService[],
  fronts: readonly TracedService[],
  pools: ReadonlyMap<TracedPool, Chooser>,
  context: EntryContext,
): ReadonlyMap<TracedService, LinkDefect> {
  const [proxy] = [...pools].find(([, chooser]) => chooser === "pool") ?? [];
  if (proxy === undefined || direct.length < fronts.length) return new Map();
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
  const bypasses = direct.filter(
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
