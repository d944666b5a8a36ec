import { describeListener, peerPort } from "@leaderlab/check-model";
import { isListenerKnown, listPeerAddresses } from "../../common/sockets.ts";
import { type Endpoint, formatReplica, type Mistake, type Topology } from "./topology.ts";

/** Returns whether a port is lnd's default peer port, or that of any of the nodes. */
export function isPeerPort(port: number | undefined, { nodes }: Topology): boolean {
  const addresses = [...nodes.values()].flatMap(listPeerAddresses);
  return port !== undefined && (port === peerPort || addresses.some((item) => item.port === port));
}

/** Explains why a TCP check of a peer port fails even on the leader. Returns undefined if it may succeed. */
export function explainClosedPeerPort(endpoint: Endpoint, topology: Topology): Mistake | undefined {
  const { port, host, isLoopback } = endpoint;
  const node = topology.nodes.get(host);
  if (node === undefined || !isPeerPort(port, topology)) return undefined;
  const addresses = listPeerAddresses(node);
  const atPort = addresses.filter((item) => item.port === port);
  const isOpen = atPort.some(({ scope }) => isLoopback || scope !== "loopback");
  if (isOpen || !isListenerKnown(node, "listen", addresses)) return undefined;
  const ports = addresses.flatMap((item) => item.port ?? []);
  const cause =
    atPort.length > 0 ? "lnd accepts peers on localhost only" : describeListener("peers", ports);
  const listenAdvice = `${ports.length === 0 ? "Remove nolisten, and set" : "Set"} listen=0.0.0.0:${port}.`;
  const reachable = addresses.find(({ scope }) => scope !== "loopback");
  return {
    message: `health checks go to port ${port} of ${formatReplica(endpoint)}, but ${cause}`,
    advice: reachable === undefined ? listenAdvice : `Check port ${reachable.port}.`,
  };
}
