import { bodyPattern, type GenerateOptions } from "../../generate/generate-options.ts";

/** Generates an HAProxy configuration that health-checks the nodes directly. */
export function generateHaproxy({ nodes, listen, contract }: GenerateOptions): string {
  const { text, isRegex } = bodyPattern(contract);
  const restPorts = new Set(nodes.map(({ restPort }) => restPort));
  const commonPort = restPorts.size === 1 ? ` port ${nodes[0]?.restPort}` : "";
  const grpc = nodes.map(({ name, host, grpcPort, restPort }) => {
    const port = commonPort === "" ? ` port ${restPort}` : "";
    return `    server ${name} ${host}:${grpcPort} check${port}`;
  });
  const rest = nodes.map(
    ({ name, host, restPort }) => `    server ${name} ${host}:${restPort} track lnd_grpc/${name}`,
  );
  return `# HAProxy in front of a leader-elected lnd cluster: gRPC and REST only to the leader.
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
# node, over gRPC and REST, until it is down, and none goes back to a replaced leader.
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
${rest.join("\n")}
`;
}
