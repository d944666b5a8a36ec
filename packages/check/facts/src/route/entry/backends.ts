import { formatList, isIpAddress, type LinkDefect, type Service } from "@leaderlab/check-model";
import type { Arrival } from "./arrivals.ts";
import { explainClosedPeerPort } from "./peer-checks.ts";
import { selectPods } from "./select-pods.ts";
import {
  type Endpoint,
  formatReplica,
  isSameReplica,
  type Lookup,
  listReplicas,
  type Mistake,
  type Replica,
  type Topology,
} from "./topology.ts";
import { listEndpoints, type TracedPool, type TracedServer } from "./trace-pools.ts";

/** A topology, with the results of the nodes' readiness probes. */
export interface EntryContext extends Topology {
  includesStandbys(service: Service): boolean;
}

/**
 * What picks the node that gets a pool's traffic: its own health check (`pool`), a Service's
 * readiness or label (`service`), or the next proxy (`proxy`). A pool for one fixed node has
 * `none`.
 */
export type Chooser = "pool" | "service" | "proxy" | "none";

/** Determines which mechanism picks the node that gets a pool's traffic. */
export function findChooser(
  traced: TracedPool,
  allPools: readonly TracedPool[],
  context: EntryContext,
): Chooser {
  const { servers, pool, proxy } = traced;
  const endpoints = listEndpoints(traced);
  const [first] = endpoints;
  if (first === undefined) return "pool";
  if (endpoints.every(({ host }) => !context.nodes.has(host))) return "proxy";
  if (endpoints.every(({ isLoopback }) => isLoopback)) return "none";
  const checksState = pool.check.kind === "http" || proxy.kind === "leaderlab proxy";
  const delegatesToService = ({ service, isBalanced, endpoints: pods }: TracedServer) => {
    if (service === undefined || pods.length <= 1) return false;
    if (selectPods(service, context).leaderLabel !== undefined) return true;
    const excludesStandbys = !context.includesStandbys(service);
    return isBalanced ? !checksState || excludesStandbys : !checksState && excludesStandbys;
  };
  if (servers.every(delegatesToService)) return "service";
  // If every node has a dedicated pool, those pools are for operators and not for failover.
  const isDedicatedTo = (node: Replica) => (item: TracedPool) =>
    item.servers.length === 1 &&
    listEndpoints(item).length === 1 &&
    listEndpoints(item).every((endpoint) => isSameReplica(endpoint, node));
  const nodes = [...context.nodes.keys()].flatMap(listReplicas);
  const hasPoolPerNode =
    nodes.length > 1 && nodes.every((node) => allPools.some(isDedicatedTo(node)));
  return hasPoolPerNode && isDedicatedTo(first)(traced) ? "none" : "pool";
}

export function listPoolArrivals({ pool, servers, api }: TracedPool): readonly Arrival[] {
  const { subject } = pool;
  // A port that another container declares is not meant for lnd.
  const isForLnd = ({ host, port }: Endpoint) =>
    !host.pod?.ports.some((item) => item.port === port && !item.isLnd) || host.proxies.length > 0;
  return servers.flatMap(({ server: { position }, endpoints, check }) => [
    ...endpoints
      .filter(isForLnd)
      .map((item): Arrival => ({ ...item, subject, position, purpose: "traffic", api })),
    ...(check?.endpoints ?? [])
      .filter(isForLnd)
      .map(
        (item): Arrival => ({ ...item, subject, position, purpose: "health checks", api: "REST" }),
      ),
  ]);
}

/** Finds a pool's backends that resolve to no node, and the nodes that it has no backend for. */
export function findBackendDefects(
  traced: TracedPool,
  chooser: Chooser,
  context: EntryContext,
): readonly LinkDefect[] {
  const { pool, proxy, servers } = traced;
  const reached = listReached(traced);
  const nodes = [...context.nodes.keys()].flatMap(listReplicas);
  const missed = nodes.filter((node) => !reached.some((item) => isSameReplica(item, node)));
  const mistakes = servers.flatMap((item): readonly Mistake[] => {
    const mistake = findMistake(item, traced, chooser, context);
    if (mistake === undefined) return [];
    // An unresolved name is only a server that stays down, unless the proxy resolves it at startup.
    const isSpare =
      missed.length === 0 && item.endpoints.length === 0 && !item.server.isResolvedOnce;
    const position = mistake.position ?? item.server.position;
    const uncertainty = { condition: "that server is meant to be a node" };
    return [{ ...mistake, position, ...(isSpare && { uncertainty }) }];
  });
  const isResolved = servers.every(({ endpoints }) => endpoints.length > 0);
  const isIncomplete = chooser === "pool" && isResolved && missed.length > 0;
  const undefinedPoolMistakes = (proxy.listeners ?? []).flatMap(({ undefinedPool, position }) => {
    const message = `the proxy forwards to ${undefinedPool}, which the configuration does not define`;
    const advice = "Name one of the backends or clusters that it defines.";
    return undefinedPool === undefined ? [] : [{ message, advice, position }];
  });
  const withSubject = (subject: string) => (mistake: Mistake) => ({ subject, ...mistake });
  const poolMistakes =
    mistakes.length === 0 && isIncomplete
      ? [explainMissed(traced, missed, nodes.length)]
      : mistakes;
  return [
    ...poolMistakes.map(withSubject(pool.subject)),
    ...undefinedPoolMistakes.map(withSubject(traced.host.name)),
  ];
}

/** Returns the distinct replicas that a pool's servers resolve to. */
export function listReached({ servers }: TracedPool): readonly Endpoint[] {
  const reached: Endpoint[] = [];
  for (const { server, endpoints } of servers) {
    const unused = endpoints.filter((item) => !reached.some((other) => isSameReplica(item, other)));
    const { takes = "first" } = server;
    const taken = { all: unused, unused: unused.slice(0, 1), first: endpoints.slice(0, 1) }[takes];
    reached.push(...taken.filter((item) => unused.includes(item)));
  }
  return reached;
}

function findMistake(
  traced: TracedServer,
  { host }: TracedPool,
  chooser: Chooser,
  topology: Topology,
): Mistake | undefined {
  const { nodes } = topology;
  const { server, endpoints, service, isBalanced, check, peerCheck } = traced;
  const mistake = server.refusal ?? traced.mistake;
  if (mistake !== undefined) return mistake;
  const nonNode = endpoints.find((item) => !nodes.has(item.host));
  const reachesNoNode = endpoints.every((item) => !nodes.has(item.host));
  const isProxy = nonNode !== undefined && nonNode.host !== host && nonNode.host.proxies.length > 0;
  const delegatesToProxy = isProxy && chooser === "proxy";
  if (nonNode !== undefined && reachesNoNode && !delegatesToProxy) {
    return {
      message: `${server.host} is ${nonNode.host === host ? "the proxy itself" : nonNode.host.name}, which is not one of the cluster's nodes`,
      advice: `Name the nodes: ${formatList([...nodes.keys()].flatMap(listReplicas).map(formatReplica))}.`,
    };
  }
  if (chooser === "pool" && isBalanced && service !== undefined && endpoints.length > 1) {
    return {
      message: `${service.name} is not headless, so its name is one virtual IP: health checks and traffic each go to any pod, standbys too`,
      advice:
        "Name a Service with clusterIP: None, and let the proxy use every address of that name.",
    };
  }
  if (keepsStaleAddresses(traced)) {
    return {
      message:
        "without resolvers, HAProxy resolves the pods' names only when it starts, and a pod gets a new address whenever it is replaced",
      advice:
        "Add a resolvers section with `parse-resolv-conf`, and `resolvers NAME init-addr none` to the servers, with fully qualified names.",
    };
  }
  const closed = peerCheck?.endpoints.map((item) => explainClosedPeerPort(item, topology));
  return closed?.find(Boolean) ?? explainCheckMistake(check);
}

const keepsStaleAddresses = ({ server, service, isBalanced, endpoints }: TracedServer) =>
  server.isResolvedOnce === true &&
  service !== undefined &&
  isBalanced !== true &&
  endpoints.length > 0 &&
  !isIpAddress(server.host);

function explainCheckMistake(check: Lookup | undefined): Mistake | undefined {
  const mistake = check?.mistake;
  return mistake && { ...mistake, message: `health checks fail: ${mistake.message}` };
}

function explainMissed(
  { servers, pool, proxy }: TracedPool,
  missed: readonly Replica[],
  total: number,
): Mistake {
  const shared = servers.find(({ endpoints }) => endpoints.length === total);
  const consequence = "clients have no node while one of the others leads";
  if (shared === undefined) {
    const names = formatList(missed.map(formatReplica));
    const [only] = new Set(servers.map(({ server }) => server.host));
    const isShared = servers.length === 1 && (servers[0]?.endpoints.length ?? 0) > 1;
    const repeated = servers.find(({ server }, index) =>
      servers.slice(0, index).some((item) => item.server.host === server.host),
    );
    return {
      message: `no backend names ${names}, so clients have no node while ${missed.length === 1 ? "it" : "one of them"} leads`,
      advice: isShared ? `Let ${only} resolve to every node.` : `Add a backend for ${names}.`,
      position: repeated?.server.position ?? pool.position,
    };
  }
  const { host, position } = shared.server;
  return {
    message: `${host} resolves to ${total} nodes, and the proxy uses only ${total - missed.length} of them: ${consequence}`,
    advice:
      proxy.traits.adviseUsingAllAddresses?.(shared.server, total) ??
      "List each node by its own name.",
    position,
  };
}
