import { bodyPattern, type GenerateOptions, type NamedNode } from "../common/generate-options.ts";
import { choosePeerListenPort, describeAnnouncement, getPeerPort } from "../common/peer-port.ts";

/** Generates an HAProxy configuration that health-checks the nodes directly. */
export function generateHaproxy(options: GenerateOptions): string {
  const { nodes, listen, contract } = options;
  const peerPort = choosePeerListenPort(options);
  const { text, isRegex } = bodyPattern(contract);
  const restPorts = new Set(nodes.map(({ restPort }) => restPort));
  const commonPort = restPorts.size === 1 ? ` port ${nodes[0]?.restPort}` : "";
  const grpc = nodes.map(({ name, host, grpcPort, restPort }) => {
    const port = commonPort === "" ? ` port ${restPort}` : "";
    return `    server ${name} ${host}:${grpcPort} check${port}`;
  });
  return `# HAProxy in front of a leader-elected lnd cluster: only the leader gets traffic.
${describeAnnouncement(nodes, peerPort)}
global
    maxconn 4096
    # After its start HAProxy treats every server as up until the first check: see the frontends.
    set-var proc.started date()

defaults
    # TLS is forwarded to lnd: clients see lnd's own certificate, and gRPC needs no other settings.
    mode tcp
    timeout connect 2s
    timeout client 1m
    timeout server 1m
    # SubscribeState and SubscribeInvoices may be idle for days.
    timeout tunnel 24h
    # A paused node accepts connections but does not respond.
    timeout check 2s
    # Do not wait for a server that has just gone.
    retries 2
    option redispatch 1

    # The status is 200 in all of lnd's states, on standbys too: only the body shows the state. OPTIONS, the default,
    # and HEAD get 501, and a path with a trailing slash 404.
    option httpchk
    http-check send meth GET uri /v1/state
    http-check expect ${isRegex ? "rstring" : "string"} '${text}'

    # check-ssl verify none: lnd's certificate is self-signed. inter and fall: a paused leader is down after some 5 s,
    # long before the lease of a dead one has expired. on-marked-down: closes streams to a node that is down. observe: a
    # refused connection marks the node down at once, before it comes back as a standby.
    default-server check-ssl verify none${commonPort} inter 1s fastinter 500ms downinter 1s fall 2 rise 1
    default-server on-marked-down shutdown-sessions observe layer4 error-limit 1 on-error mark-down

# After a partition two nodes may report SERVER_ACTIVE for a while. This table has one entry: all clients use the same
# node, on every port, until it is down, and none goes back to a replaced leader.
backend lnd_leader
    stick-table type integer size 1

frontend lnd_grpc_in
    bind ${listen.host}:${listen.grpcPort}
    tcp-request connection reject if { date(),sub(proc.started) lt 3 }
    default_backend lnd_grpc

backend lnd_grpc
    stick on int(1) table lnd_leader
${grpc.join("\n")}

frontend lnd_rest_in
    bind ${listen.host}:${listen.restPort}
    tcp-request connection reject if { date(),sub(proc.started) lt 3 }
    default_backend lnd_rest

# The same servers in the same order; each is up when its gRPC is.
backend lnd_rest
    stick on int(1) table lnd_leader
${trackingServers(nodes, ({ restPort }) => restPort)}
${peerPort === undefined ? "" : peerSections(options, peerPort)}`;
}

function peerSections({ nodes, listen }: GenerateOptions, port: number): string {
  return `
frontend lnd_peer_in
    bind ${listen.host}:${port}
    # This port is public, so leave half of the connections to clients.
    maxconn 2048
    tcp-request connection reject if { date(),sub(proc.started) lt 3 }
    default_backend lnd_peer

# Connections to a former leader are closed here too: a peer that had dialed in keeps its connection, and
# turns the successor away.
backend lnd_peer
    stick on int(1) table lnd_leader
${trackingServers(nodes, getPeerPort)}
`;
}

function trackingServers(
  nodes: readonly NamedNode[],
  getPort: (node: NamedNode) => number,
): string {
  return nodes
    .map(
      (node) => `    server ${node.name} ${node.host}:${getPort(node)} track lnd_grpc/${node.name}`,
    )
    .join("\n");
}
