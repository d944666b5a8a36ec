import { peerPort } from "@leaderlab/check-model";
import type { GenerateOptions, NamedNode } from "./generate-options.ts";

/** Returns the peer port of an address, or lnd's default. */
export const getPeerPort = (address: Pick<NamedNode, "peerPort">) => address.peerPort ?? peerPort;

/**
 * Returns the port on which a proxy accepts peers. Returns undefined if none was specified and the
 * proxy may run on a node's host, where taking port 9735 would stop lnd from starting.
 */
export function choosePeerListenPort({ nodes, listen }: GenerateOptions): number | undefined {
  const isExplicit = [listen, ...nodes].some((address) => address.peerPort !== undefined);
  // A proxy that binds the nodes' gRPC port on all interfaces cannot run next to one.
  const hasOwnMachine =
    ["", "0.0.0.0"].includes(listen.host) &&
    nodes.every(({ grpcPort }) => grpcPort === listen.grpcPort);
  return isExplicit || hasOwnMachine ? getPeerPort(listen) : undefined;
}

/** Returns a comment that says what lnd must announce. `listenPort` is the proxy's peer port, if it has one. */
export function describeAnnouncement(nodes: readonly NamedNode[], listenPort?: number): string {
  if (listenPort !== undefined) {
    return `# Peers must dial this proxy, or they keep dialing a dead leader and their channels stay inactive. In every node's
# lnd.conf, announce the proxy instead of the node (with only externalhosts, lnd would keep its old address too):
#   externalip=<public address of this proxy>:${listenPort}`;
  }
  const lines = nodes.map(
    (node) =>
      `#   externalip=<public address of ${node.name}>:${node.peerPort ?? `<its peer port, ${peerPort} by default>`}`,
  );
  return `# This file does not route the peer port. A peer that knows only a dead leader's address keeps dialing it, and its
# channel stays inactive. Only the leader accepts peers, so announce all nodes in every node's lnd.conf (with only
# externalhosts, lnd would keep its old address too):
${lines.join("\n")}
# That does not help a peer that gets no announcement, as when all your channels are private, or one that is still
# connected to a frozen leader. \`leaderlab generate haproxy --listen GRPC:REST:PEER\` covers both.`;
}
