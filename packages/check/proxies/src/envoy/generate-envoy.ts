import type { GenerateOptions, NamedNode } from "../common/generate-options.ts";
import { choosePeerListenPort, describeAnnouncement, getPeerPort } from "../common/peer-port.ts";

/** Generates an Envoy configuration that health-checks the nodes directly. */
export function generateEnvoy(options: GenerateOptions): string {
  const { nodes, listen, contract } = options;
  const peerPort = choosePeerListenPort(options);
  const host = listen.host === "" ? "0.0.0.0" : listen.host;
  // Envoy can only match one literal string, so the check uses the leader's final state.
  const state = "SERVER_ACTIVE";
  const note =
    contract === "serving"
      ? ""
      : "# Envoy matches a single text: a leader with a locked wallet gets no traffic here, whatever the contract says.\n";
  const routes = [
    { name: "grpc", port: listen.grpcPort, getPort: (node: NamedNode) => node.grpcPort },
    { name: "rest", port: listen.restPort, getPort: (node: NamedNode) => node.restPort },
    ...(peerPort === undefined ? [] : [{ name: "peer", port: peerPort, getPort: getPeerPort }]),
  ];
  return `# Envoy in front of a leader-elected lnd cluster: only the leader gets traffic.
${describeAnnouncement(nodes, peerPort)}
${note}static_resources:
  listeners:
${routes.map(({ name, port }) => listenerText(name, host, port)).join("")}  clusters:
${routes.map(({ name, getPort }) => clusterText(name, nodes, { state, getPort })).join("")}`;
}

function listenerText(name: string, host: string, port: number): string {
  return `  - name: lnd_${name}
    address:
      socket_address: { address: ${host}, port_value: ${port} }
    filter_chains:
    - filters:
      - name: envoy.filters.network.tcp_proxy
        typed_config:
          "@type": type.googleapis.com/envoy.extensions.filters.network.tcp_proxy.v3.TcpProxy
          stat_prefix: lnd_${name}
          cluster: lnd_${name}
          # The default is 1 h; SubscribeState may be silent for days.
          idle_timeout: 86400s
`;
}

/** Generates a cluster. Its health checks always use the REST port, whatever its traffic. */
function clusterText(
  name: string,
  nodes: readonly NamedNode[],
  { state, getPort }: { readonly state: string; getPort(node: NamedNode): number },
): string {
  const hex = Buffer.from(`"state":"${state}"`).toString("hex");
  return `  - name: lnd_${name}
    type: STRICT_DNS
    connect_timeout: 2s
    lb_policy: ROUND_ROBIN
    common_lb_config:
      # By default Envoy uses all nodes when fewer than half are healthy, and only one of ${nodes.length} leads.
      healthy_panic_threshold: { value: 0 }
    # Closes connections to a failed node.
    close_connections_on_host_health_failure: true
    health_checks:
    - timeout: 2s
      interval: 1s
      unhealthy_threshold: 2
      healthy_threshold: 1
      no_traffic_interval: 1s
      http_health_check:
        host: lnd
        path: /v1/state
        # The status is 200 in all of lnd's states, on standbys too: "state":"${state}" in hexadecimal.
        receive:
        - text: ${hex}
      transport_socket_match_criteria: { check: tls }
    # Traffic is forwarded with its TLS; checks use TLS without verification, because lnd's certificate is self-signed.
    transport_socket_matches:
    - name: check
      match: { check: tls }
      transport_socket:
        name: envoy.transport_sockets.tls
        typed_config:
          "@type": type.googleapis.com/envoy.extensions.transport_sockets.tls.v3.UpstreamTlsContext
    load_assignment:
      cluster_name: lnd_${name}
      endpoints:
      # One priority per node: if two nodes claim to lead after a partition, all traffic goes to the first.
${nodes
  .map(
    (node, priority) => `      - priority: ${priority}
        lb_endpoints:
        - endpoint:
            address:
              socket_address: { address: ${node.host}, port_value: ${getPort(node)} }
            health_check_config: { port_value: ${node.restPort} }`,
  )
  .join("\n")}
`;
}
