import {
  type DeclaredNode,
  formatList,
  isLoopback,
  isOfficialImage,
  type LinkDefect,
  type Position,
} from "@leaderlab/check-model";
import { type Api, apis, findNoRest, listSockets, type Socket } from "../../common/sockets.ts";
import type { Endpoint, Topology } from "./topology.ts";
import { findPoolsAt, type TracedPool } from "./trace-pools.ts";

/** Connections that a Service, a published port or a proxy sends to one endpoint. */
export interface Arrival extends Endpoint {
  /** What sends them, such as `Service lnd`. */
  readonly subject: string;
  readonly position: Position;
  readonly purpose: "traffic" | "health checks";
  /** The API that they are meant for. Undefined if neither names nor ports indicate it. */
  readonly api: Api | undefined;
}

/** What happens to connections at the port where they arrive. */
export interface Reception {
  readonly arrival: Arrival;
  /** Set if the sender has the wrong port. */
  readonly defect?: LinkDefect;
  /** Set if the port is right, and the node does not listen there. */
  readonly listenDefect?: LinkDefect;
  /** Whether it ends at a node, rather than at a proxy. */
  readonly isAtNode?: boolean;
  /** The option that decides whether the node accepts it, if its value is not in the files. */
  readonly unknownOption?: string;
}

/** Determines whether something listens where connections arrive. */
export function receive(
  arrival: Arrival,
  pools: readonly TracedPool[],
  { nodes }: Topology,
): Reception {
  const node = nodes.get(arrival.host);
  const isForNode =
    node !== undefined &&
    (listSockets(node).some(({ port }) => port === arrival.port) ||
      findPoolsAt(arrival, pools).length === 0);
  if (isForNode) return { arrival, isAtNode: true, ...receiveAtNode(arrival, node) };
  const defect = arrival.purpose === "traffic" ? receiveAtProxy(arrival, pools) : undefined;
  return { arrival, ...(defect && { defect }) };
}

function describeWrongPort(arrival: Arrival, problem: string, advice: string): LinkDefect {
  const { subject, purpose, port, portPosition, position } = arrival;
  const message = `${subject} sends ${purpose} to port ${port}, ${problem}`;
  return { subject, message, advice, position: portPosition ?? position };
}

function receiveAtNode(arrival: Arrival, node: DeclaredNode): Omit<Reception, "arrival"> {
  const { port, purpose, subject } = arrival;
  if (port === undefined) return {};
  const sockets = listSockets(node);
  const portSockets = sockets.filter((socket) => socket.port === port);
  const unreachableScope = arrival.isLoopback ? "address" : "loopback";
  const reachableSocket = portSockets.find(({ scope }) => scope !== unreachableScope);
  const api = arrival.api ?? portSockets[0]?.api ?? (port === apis.REST.port ? "REST" : "gRPC");
  const { option } = apis[api];
  const apiSockets = sockets.filter((socket) => socket.api === api);
  // The proxy rules report a health check of the gRPC port.
  if (reachableSocket !== undefined && (reachableSocket.api === api || purpose !== "traffic"))
    return {};
  const noRest = api === "REST" ? findNoRest(node) : undefined;
  const socket = apiSockets.find((item) => item.port === port) ?? apiSockets[0];
  const entry = noRest ?? socket?.entry;
  const certainty = entry === undefined ? rateDefaultAddress(node, api) : "certain";
  if (certainty === "unknown" || apiSockets.some((item) => item.port === undefined))
    return { unknownOption: option };
  const isSenderAtFault = reachableSocket !== undefined || !isNodeAtFault(arrival, api, socket);
  if (apiSockets.length > 0 && isSenderAtFault) {
    const ports = formatList(apiSockets.flatMap((item) => item.port ?? []));
    const problem =
      reachableSocket === undefined
        ? `but lnd serves ${api} on port ${ports}`
        : `which is lnd's ${reachableSocket.api} port, but it is meant for ${api} on port ${ports}`;
    return { defect: describeWrongPort(arrival, problem, `Use port ${apiSockets[0]?.port}.`) };
  }
  const address = `${option}=0.0.0.0:${port}`;
  const listenDefect = {
    subject: node.subject,
    message: `${subject} sends ${purpose} to port ${port}, but ${describeListener(api, socket, noRest !== undefined, port)}`,
    advice: noRest ? `Remove norest, and set ${address}.` : `Set ${address}.`,
    position: (entry ?? findOtherListenOption(node) ?? node.launch)?.position,
    uncertainty:
      certainty === "certain"
        ? undefined
        : { unread: `set ${option} here, or mount the lnd.conf that sets it` },
  };
  return { listenDefect };
}

/** Returns whether a closed port is the fault of the node's settings, rather than of the sender. */
function isNodeAtFault({ host, port }: Arrival, api: Api, socket: Socket | undefined): boolean {
  if (socket?.entry === undefined || socket.port === port) return true;
  // If the container declares lnd's port but not the dialed one, lnd was moved on purpose.
  const isDeclared = (wanted: number | undefined) =>
    host.pod?.ports.some((item) => item.port === wanted);
  const hasMoved = isDeclared(socket.port) && !isDeclared(port);
  return port === apis[api].port && !hasMoved;
}

function describeListener(api: Api, socket: Socket | undefined, isOff: boolean, port: number) {
  const { option } = apis[api];
  if (isOff) return "norest turns lnd's REST API off";
  if (socket === undefined) return `${option} names only a Unix socket`;
  if (socket.entry === undefined)
    return `${option} is not set, so lnd serves ${api} on localhost:${socket.port} only`;
  if (socket.port !== port) return `${option} makes lnd serve ${api} on port ${socket.port}`;
  return socket.scope === "loopback"
    ? `${option} makes lnd serve ${api} on localhost only`
    : `${option} makes lnd serve ${api} on another address than localhost`;
}

function findOtherListenOption({ entries }: DeclaredNode) {
  return entries.find(({ name }) => /^(?:rpc|rest|)listen$/.test(name));
}

/**
 * Rates how certain it is that a node without a listen option uses lnd's default address. The
 * option could be set outside the checked files, for example by a custom image.
 */
function rateDefaultAddress({ effective, launch }: DeclaredNode, api: Api) {
  if (effective?.loopbackPorts?.includes(apis[api].port) === true) return "certain";
  if (effective?.replicas[0]?.unreadOptions === "none") return "certain";
  const isVisible = effective?.unverified.length === 0 && launch?.isPartial === false;
  return isVisible && isOfficialImage(launch.image) ? "likely" : "unknown";
}

function receiveAtProxy(arrival: Arrival, allPools: readonly TracedPool[]): LinkDefect | undefined {
  const { host, port, api, subject } = arrival;
  const pools = allPools.filter((item) => item.host === host);
  const [first] = pools;
  if (port === undefined || first === undefined) return undefined;
  const listListeners = (items: readonly TracedPool[]) =>
    items.flatMap(({ proxy, pool }) =>
      (proxy.listeners ?? []).filter((listener) => listener.pools.includes(pool.subject)),
    );
  const reached = findPoolsAt(arrival, pools);
  const apiListeners = listListeners(pools.filter((item) => item.api === (api ?? item.api)));
  const ports = (apiListeners.length > 0 ? apiListeners : listListeners(pools)).flatMap(
    (item) => item.port ?? [],
  );
  const listeners = (first.proxy.listeners ?? []).filter((item) => item.port === port);
  if (listeners.some(({ undefinedPool }) => undefinedPool !== undefined)) return undefined;
  if (reached.length === 0) {
    const problem = `but ${host.name} forwards to lnd only from port ${formatList(ports)}`;
    const advice = `Use port ${ports[0]}, or let the proxy listen on ${port}.`;
    return ports.length === 0 ? undefined : describeWrongPort(arrival, problem, advice);
  }
  // An HTTP proxy may translate REST to gRPC, but never gRPC to REST.
  const isOtherApi = ({ api: served, pool }: TracedPool) =>
    api === "gRPC" ? served === "REST" : api === "REST" && served === "gRPC" && !pool.transport;
  if (reached.every(isOtherApi)) {
    const problem = `where ${host.name} forwards to ${reached[0]?.pool.subject}, which does not serve ${api}`;
    return describeWrongPort(arrival, problem, `Lead this port to a backend for ${api}.`);
  }
  const atPort = listListeners(reached).filter((item) => item.port === port);
  const [listener] = atPort;
  const isLoopbackOnly = atPort.every((item) => isLoopback(item.host));
  if (listener === undefined || arrival.isLoopback || !isLoopbackOnly) return undefined;
  return {
    subject: host.name,
    message: `${subject} sends traffic to port ${port}, but the proxy listens there on localhost only`,
    advice: `Listen on 0.0.0.0:${port}.`,
    position: listener.position,
  };
}
