import {
  type BodyMatch,
  booleanAt,
  type Edit,
  findEntry,
  hasPlaceholder,
  type IdleLimit,
  isGrpcPort,
  isIpAddress,
  isRestPort,
  itemsAt,
  joinScalars,
  nodeAt,
  numberAt,
  type PoolCheck,
  type PooledServer,
  type ProxiedPool,
  type Transport,
  textAt,
  toPlainValue,
  type YamlNode,
} from "@leaderlab/check-model";
import { type CheckSchedule, computeDetection } from "../common/detection.ts";
import { parseProxyDuration, timeoutOrDefault } from "../common/time-span.ts";
import { defaultTimeoutsMs } from "./envoy-copy.ts";
import { readRequestSettings } from "./envoy-requests.ts";
import { routesTo, tcpProxiesTo, terminatesTls } from "./envoy-traffic.ts";
import { findUnevaluated } from "./envoy-unevaluated.ts";

/** Returns a pool for each cluster of a static configuration. */
export function envoyPools(root: YamlNode): readonly ProxiedPool[] {
  return itemsAt(root, "static_resources", "clusters").map((cluster) => ({
    ...readPool(cluster, root),
    unevaluated: findUnevaluated(cluster, root),
  }));
}

const bodyAdvice =
  'Match the body with `receive` (`"state":"SERVER_ACTIVE"` in hexadecimal: 227374617465223a225345525645525f41435449564522).';
const panicAdvice = "Set `common_lb_config.healthy_panic_threshold` to 0.";
const noPanicMode = "common_lb_config: { healthy_panic_threshold: { value: 0 } }";
const closeAdvice = "Set `close_connections_on_host_health_failure: true` on the cluster.";
const keepaliveAdvice =
  "That closes only tcp_proxy's connections, so also put `connection_keepalive: { interval: 6s, timeout: 2s }` in its `http2_protocol_options`. lnd disconnects a client that pings more often than every 5 s. For HTTP/1.1, use tcp_proxy.";
const clusterTlsAdvice =
  "Give the cluster a `transport_socket` with an UpstreamTlsContext that trusts lnd's tls.cert. For gRPC over tcp_proxy, it needs `alpn_protocols: [h2]`, and the health check `tls_options: { alpn_protocols: [http/1.1] }`.";
const checkTlsAdvice =
  "tcp_proxy passes the client's TLS through, so only the health check needs its own. In place of a `transport_socket` on the cluster, put an UpstreamTlsContext in `transport_socket_matches`, and select it with the check's `transport_socket_match_criteria`, as `leaderlab generate envoy` does.";
const checkPortAdvice = "Give each endpoint `health_check_config: { port_value: 8080 }`.";

function readPool(cluster: YamlNode, root: YamlNode): ProxiedPool {
  const name = textAt(cluster, "name") ?? "";
  const position = findEntry(cluster, "name")?.keyPosition ?? cluster.position;
  const servers = readServers(cluster);
  // All health checks must pass, so the one that inspects the body is decisive.
  const checks = itemsAt(cluster, "health_checks");
  const check = checks.find((item) => nodeAt(item, "http_health_check", "receive")) ?? checks[0];
  const panicThreshold = textAt(cluster, "common_lb_config", "healthy_panic_threshold", "value");
  const transport = detectTransport(name, cluster, root);
  const schedule = readSchedule(check);
  const cutsSessions = booleanAt(cluster, "close_connections_on_host_health_failure") === true;
  const isGrpc = servers.some(({ port }) => isGrpcPort(port));
  const isRest = servers.some(({ port }) => isRestPort(port));
  const matchesBody = nodeAt(check, "http_health_check", "receive") !== undefined;
  const panics = Number(panicThreshold ?? 50) !== 0;
  const leak = {
    position: nodeAt(cluster, "common_lb_config", "healthy_panic_threshold")?.position ?? position,
    message:
      "when fewer than half of the nodes are healthy, and one leads, Envoy sends traffic to all of them: " +
      "healthy_panic_threshold must be 0",
  };
  const isPassthrough = passesBytesThrough(name, root);
  const ownTls = isPassthrough && isTls(cluster) && tcpProxiesTo(name, root).length > 0;
  const lacksLbConfig = check !== undefined && findEntry(cluster, "common_lb_config") === undefined;
  return {
    subject: `cluster ${name}`,
    position,
    servers,
    check: readCheck(cluster, check),
    ...(transport !== undefined && { transport }),
    ...(ownTls && { secondTls: { name: "the cluster's transport_socket", position } }),
    verifiesServers: verifiesServers(cluster),
    ...(schedule !== undefined && computeDetection(schedule)),
    cutsSessions,
    idleLimits: readIdleLimits(name, isGrpc, root),
    ...readRequestSettings(routesTo(name, root), isRest),
    ownText: JSON.stringify([
      toPlainValue(cluster),
      ...routesTo(name, root).map(({ match }) => match),
    ]),
    ...(check !== undefined && panics && { leak }),
    fixes: {
      PROXY001: {
        advice: [
          ...(matchesBody && panics ? [] : [bodyAdvice]),
          ...(panics ? [panicAdvice] : []),
        ].join(" "),
        edits: lacksLbConfig ? insertAfterName(cluster, noPanicMode) : [],
      },
      PROXY003: {
        advice:
          routesTo(name, root).length === 0 ? closeAdvice : `${closeAdvice} ${keepaliveAdvice}`,
        edits: closeConnectionsEdits(cluster),
      },
      PROXY004: {
        advice:
          "Set a route's `timeout` to 0s and its `idle_timeout` to 0s or a day; for tcp_proxy `idle_timeout: 86400s`.",
        edits: [],
      },
      PROXY008: { advice: "Keep only `connect-failure` and `refused-stream` in `retry_on`." },
      PROXY009: { advice: "Take that header off the list." },
      PROXY010: { advice: "Add `upgrade_configs: [{ upgrade_type: websocket }]` to the route." },
      PROXY005: { edits: replaceRequestField(check, "method", "GET") },
      PROXY006: { edits: replaceRequestField(check, "path", "/v1/state") },
      PROXY007: {
        advice: `${isPassthrough ? checkTlsAdvice : clusterTlsAdvice} ${checkPortAdvice}`,
      },
    },
  };
}

function replaceRequestField(check: YamlNode | undefined, field: string, text: string): Edit[] {
  const node = nodeAt(check, "http_health_check", field);
  return node === undefined ? [] : [{ position: node.position, text }];
}

const isTls = (cluster: YamlNode) =>
  (findEntry(cluster, "transport_socket") ?? findEntry(cluster, "tls_context")) !== undefined;

function verifiesServers(cluster: YamlNode): boolean {
  const tls = nodeAt(cluster, "transport_socket", "typed_config") ?? nodeAt(cluster, "tls_context");
  const validation = nodeAt(tls, "common_tls_context", "validation_context");
  return (
    nodeAt(validation, "trusted_ca") !== undefined &&
    textAt(validation, "trust_chain_verification") !== "ACCEPT_UNTRUSTED"
  );
}

/**
 * Returns the upstream transport, or undefined for TLS passthrough. By default Envoy accepts any
 * certificate.
 */
function detectTransport(name: string, cluster: YamlNode, root: YamlNode): Transport | undefined {
  if (!isTls(cluster)) return passesBytesThrough(name, root) ? undefined : "plain";
  const socket = joinScalars(nodeAt(cluster, "transport_socket") ?? cluster);
  return systemCaFile.test(socket) && verifiesServers(cluster) ? "public-tls" : "tls";
}

const systemCaFile = /\/(?:ca-certificates|ca-bundle)\.crt\b/;

const passesBytesThrough = (cluster: string, root: YamlNode) =>
  routesTo(cluster, root).length === 0 && !terminatesTls(cluster, root);

/** Inserts a line below the cluster's name. Returns no edit if the cluster is written on one line. */
function insertAfterName(cluster: YamlNode, line: string): readonly Edit[] {
  const name = findEntry(cluster, "name");
  const next =
    cluster.kind === "map" ? cluster.entries.find(({ key }) => key !== "name") : undefined;
  if (name === undefined || next === undefined) return [];
  if (next.keyPosition.line === name.keyPosition.line) return [];
  const { file, endLine, endColumn } = name.value.position;
  const indent = " ".repeat(name.keyPosition.column - 1);
  const location = { file, line: endLine, column: endColumn, endLine, endColumn };
  return [{ position: location, text: `\n${indent}${line}` }];
}

function closeConnectionsEdits(cluster: YamlNode): readonly Edit[] {
  const key = "close_connections_on_host_health_failure";
  const entry = findEntry(cluster, key);
  if (entry !== undefined) return [{ position: entry.value.position, text: "true" }];
  return insertAfterName(cluster, `${key}: true`);
}

function readEndpoints(cluster: YamlNode): readonly YamlNode[] {
  return itemsAt(cluster, "load_assignment", "endpoints")
    .flatMap((group) => itemsAt(group, "lb_endpoints"))
    .flatMap((item) => nodeAt(item, "endpoint") ?? []);
}

function readServers(cluster: YamlNode): readonly PooledServer[] {
  const endpoints = [
    ...readEndpoints(cluster).map((item) => ({
      address: nodeAt(item, "address", "socket_address"),
      checkPort: numberAt(item, "health_check_config", "port_value") ?? 0,
    })),
    // In Envoy's v2 API, the cluster lists its hosts directly.
    ...itemsAt(cluster, "hosts").map((item) => ({
      address: nodeAt(item, "socket_address"),
      checkPort: 0,
    })),
  ];
  const type = readDiscoveryType(cluster);
  return endpoints.flatMap(({ address, checkPort }) => {
    const host = textAt(address, "address");
    if (address === undefined || host === undefined) return [];
    const port = numberAt(address, "port_value") ?? 0;
    const reason = explainWrongType(type, host, endpoints.length);
    const refusal = {
      message: `${reason}, so Envoy does not start`,
      advice: "Set `type: STRICT_DNS` on the cluster.",
    };
    const server: PooledServer = {
      name: `${host}:${port}`,
      host,
      ...(port > 0 && { port, checkPort: checkPort || port }),
      position: address.position,
      ...(type === "STRICT_DNS" && { takes: "all" }),
      ...(reason !== undefined && { refusal }),
    };
    // A single health-checked name that is not numbered like `lnd-1` probably resolves to all
    // nodes, so count it as two servers.
    const resolvesToAllNodes =
      type === "STRICT_DNS" &&
      endpoints.length === 1 &&
      isHostName(host) &&
      !/^(?:localhost|[^.]*\d)(?:\.|$)/.test(host) &&
      itemsAt(cluster, "health_checks").length > 0 &&
      // A bare name such as `lnd` is usually a single node, unless the check looks for the leader.
      (/\.|headless|nodes|cluster/.test(host) || joinScalars(cluster).includes("/v1/state"));
    return resolvesToAllNodes ? [server, server] : [server];
  });
}

export function readDiscoveryType(cluster: YamlNode | undefined): string {
  const custom = nodeAt(cluster, "cluster_type");
  if (custom === undefined) return textAt(cluster, "type")?.toUpperCase() ?? "STATIC";
  const isLogical = booleanAt(custom, "typed_config", "all_addresses_in_single_endpoint") === true;
  return isLogical ? "LOGICAL_DNS" : "STRICT_DNS";
}

function readCheck(cluster: YamlNode, check: YamlNode | undefined): PoolCheck {
  const location = findEntry(cluster, "name")?.keyPosition ?? cluster.position;
  if (check === undefined) {
    const isPassive = findEntry(cluster, "outlier_detection") !== undefined;
    return { kind: isPassive ? "passive" : "none", position: location };
  }
  const grpc = findEntry(check, "grpc_health_check");
  if (grpc !== undefined) return { kind: "grpc", position: grpc.keyPosition };
  const http = findEntry(check, "http_health_check");
  const [first] = readEndpoints(cluster);
  const port = numberAt(first, "health_check_config", "port_value") ?? Number.NaN;
  if (http === undefined)
    return { kind: "tcp", position: check.position, ...(port > 0 && { port }) };
  const path = textAt(http.value, "path") ?? "/";
  const requestField = findEntry(http.value, "method") ?? findEntry(http.value, "path");
  const receive = findEntry(http.value, "receive");
  const hasOwnTls =
    findEntry(cluster, "transport_socket_matches") !== undefined &&
    findEntry(check, "transport_socket_match_criteria") !== undefined;
  const speaksTls = hasOwnTls || isTls(cluster);
  return {
    kind: "http",
    position: (receive ?? http).keyPosition,
    requestPosition: (requestField ?? http).keyPosition,
    method: textAt(http.value, "method") ?? "GET",
    path: path.replace(/\?.*$/, ""),
    ...(port > 0 && { port }),
    transport: speaksTls ? "tls" : "plain",
    bodies: itemsAt(http.value, "receive").map(readBodyMatch),
    hasMacaroon: itemsAt(http.value, "request_headers_to_add").some((header) =>
      /macaroon/i.test(textAt(header, "header", "key") ?? ""),
    ),
  };
}

function readBodyMatch(payload: YamlNode): BodyMatch {
  const hex = textAt(payload, "text");
  const pattern =
    hex === undefined
      ? Buffer.from(textAt(payload, "binary") ?? "", "base64").toString()
      : Buffer.from(hex, "hex").toString();
  return { pattern, isRegex: false, isNegated: false };
}

function readSchedule(check: YamlNode | undefined): CheckSchedule | undefined {
  const intervalMs = parseProxyDuration(textAt(check, "interval") ?? "", "s");
  const timeoutMs = parseProxyDuration(textAt(check, "timeout") ?? "", "s");
  if (intervalMs === undefined || timeoutMs === undefined) return undefined;
  const failures = (numberAt(check, "unhealthy_threshold") ?? 2) || 2;
  return { intervalMs, timeoutMs, failures, position: findEntry(check, "interval")?.keyPosition };
}

function readIdleLimits(cluster: string, isGrpc: boolean, root: YamlNode): readonly IdleLimit[] {
  const tcp = tcpProxiesTo(cluster, root).map((config): IdleLimit => {
    const entry = findEntry(config, "idle_timeout");
    const ms =
      parseProxyDuration(textAt(config, "idle_timeout") ?? "", "s") ?? defaultTimeoutsMs.tcp;
    const position = entry?.keyPosition ?? config.position;
    return { name: "idle_timeout", ms, position, passesPings: isGrpc };
  });
  const http = routesTo(cluster, root).flatMap(({ route, manager }): readonly IdleLimit[] => {
    const readLimit = (name: string, node: YamlNode, defaultMs: number): IdleLimit => ({
      ...timeoutOrDefault(name, textAt(node, name), defaultMs),
      position: findEntry(node, name)?.keyPosition ?? route.position,
      passesPings: false,
    });
    const idle = findEntry(route, "idle_timeout");
    return [
      readLimit("timeout", route, defaultTimeoutsMs.route),
      idle === undefined
        ? readLimit("stream_idle_timeout", manager, defaultTimeoutsMs.stream)
        : readLimit("idle_timeout", route, defaultTimeoutsMs.stream),
    ];
  });
  return [...tcp, ...http];
}

const isHostName = (host: string) => !isIpAddress(host) && !hasPlaceholder(host);

function explainWrongType(
  type: string | undefined,
  host: string,
  endpointCount: number,
): string | undefined {
  if (type === "STATIC" && isHostName(host))
    return `a STATIC cluster takes only IP addresses, and ${host} is a name`;
  if (type === "LOGICAL_DNS" && endpointCount > 1)
    return `a LOGICAL_DNS cluster takes one endpoint, and this one has ${endpointCount}`;
  return undefined;
}
