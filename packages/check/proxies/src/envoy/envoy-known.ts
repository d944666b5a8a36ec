import {
  itemsAt,
  nodeAt,
  textAt,
  type UnknownSetting,
  type YamlNode,
} from "@leaderlab/check-model";
import {
  anyOf,
  isPlainHeader,
  type Known,
  type KnownFields,
  listUnknownFields,
} from "../common/known-settings.ts";
import { listChains, routesTo, tcpProxiesTo } from "./envoy-traffic.ts";

const zero = /^0(?:\.0*)?s?$/;

const headerEdits: KnownFields = {
  "response_headers_to_* most_specific_header_mutations_wins": true,
  request_headers_to_remove: (item) => isPlainHeader(textAt(item)),
  request_headers_to_add: (item) => isPlainHeader(textAt(item, "header", "key")),
};

/** Envoy retries on the first three only before it has sent a request. PROXY008 judges the others. */
const retryConditions = anyOf(`connect-failure refused-stream reset-before-request
  5xx gateway-error reset cancelled deadline-exceeded internal unavailable retriable-status-codes`);

const retryPolicy: KnownFields = {
  retry_on: (node) =>
    (textAt(node) ?? "").split(",").every((text) => retryConditions.test(text.trim())),
  [`num_retries retry_back_off retry_host_predicate retry_priority retriable_status_codes
    host_selection_retry_max_attempts retriable_request_headers`]: true,
  "per_try_timeout per_try_idle_timeout": zero,
};

/** The filters that only admit, refuse or observe a request. */
const passiveFilters = anyOf(`*.cors* *.rbac* *.jwt_authn* *.ext_authz* *.basic_auth* *.csrf*
  *.api_key_auth* *.oauth2* *ratelimit* *.connection_limit* *.health_check* *.grpc_web* *.grpc_stats*
  *.tls_inspector* *.http_inspector* *.proxy_protocol* *.set_metadata* *.header_to_metadata*`);

const getType = (filter: YamlNode) =>
  textAt(filter, "typed_config", "@type") ?? textAt(filter, "name") ?? "";
const isPassive = (filter: YamlNode) => passiveFilters.test(getType(filter));

const routeScope: KnownFields = {
  ...headerEdits,
  "name metadata cors rate_limits stat_prefix *buffer_limit*": true,
  typed_per_filter_config: { "*": (config) => passiveFilters.test(textAt(config, "@type") ?? "") },
};

const routeAction: KnownFields = {
  [`cluster timeout idle_timeout upgrade_configs prefix_rewrite regex_rewrite *host_rewrite* cors
    append_x_forwarded_host rate_limits include_vh_rate_limits priority hash_policy
    cluster_not_found_response_code`]: true,
  weighted_clusters: (node) => itemsAt(node, "clusters").length === 1,
  retry_policy: retryPolicy,
  max_grpc_timeout: zero,
  max_stream_duration: { max_stream_duration: zero, "grpc_timeout_header_*": true },
};

const httpOptions: KnownFields = {
  "idle_timeout max_headers_count max_response_headers_kb headers_with_underscores_action": true,
  max_requests_per_connection: true,
  "max_stream_duration max_connection_duration": zero,
};

const protocolOptions: KnownFields = {
  "http_protocol_options http2_protocol_options http3_protocol_options": true,
  common_http_protocol_options: httpOptions,
};

const router: KnownFields = {
  name: true,
  typed_config: { "@type *_log* suppress_* dynamic_stats start_child_span": true },
};

const manager: KnownFields = {
  ...protocolOptions,
  [`@type stat_prefix codec_type access_log* tracing stream_idle_timeout upgrade_configs server_name
    server_header_transformation use_remote_address xff_num_trusted_hops skip_xff_append via
    *request_id* normalize_path merge_slashes path_with_escaped_slashes_action strip_* add_user_agent
    *client_cert_details internal_address_config original_ip_detection_extensions drain_timeout
    request_headers_timeout delayed_close_timeout max_request_headers_kb proxy_100_continue
    scheme_header_transformation append_x_forwarded_port`]: true,
  request_timeout: zero,
  http_filters: (filter) => (/\.router\b/.test(getType(filter)) ? router : isPassive(filter)),
};

const tcpProxy: KnownFields = {
  "@type stat_prefix cluster idle_timeout access_log* max_connect_attempts hash_policy backoff_options": true,
  weighted_clusters: (node) => itemsAt(node, "clusters").length === 1,
};

const tlsSocket: Known = (socket) => /tls|raw_buffer|quic/i.test(getType(socket));

const healthCheck: KnownFields = {
  [`timeout *interval* *jitter* *_threshold reuse_connection tcp_health_check grpc_health_check *_log*
    always_log_* event_* tls_options transport_socket_match_criteria`]: true,
  http_health_check: {
    "host path method receive request_headers_to_* codec_client_type response_buffer_size": true,
    expected_statuses: { start: /^200$/, end: /^(?:2\d\d|300)$/ },
  },
};

const clusterFields: KnownFields = {
  ...protocolOptions,
  [`@type name alt_stat_name type connect_timeout lb_policy dns_* respect_dns_ttl hosts
    typed_dns_resolver_config use_tcp_for_dns_lookups wait_for_warm_on_init tls_context metadata
    close_connections_on_host_health_failure ignore_health_on_host_removal circuit_breakers
    upstream_connection_options upstream_bind_config upstream_http_protocol_options track_*
    per_connection_buffer_limit_bytes max_requests_per_connection round_robin_lb_config
    least_request_lb_config`]: true,
  cluster_type: (node) => /dns/i.test(getType(node)),
  common_lb_config: {
    [`healthy_panic_threshold ignore_new_hosts_until_first_hc update_merge_window
      close_connections_on_host_set_change`]: true,
  },
  health_checks: healthCheck,
  transport_socket: tlsSocket,
  transport_socket_matches: { "name match": true, transport_socket: tlsSocket },
  typed_extension_protocol_options: {
    "*": {
      ...protocolOptions,
      "@type explicit_http_config use_downstream_protocol_config auto_config upstream_http_protocol_options": true,
    },
  },
  load_assignment: {
    cluster_name: true,
    policy: { overprovisioning_factor: true },
    endpoints: {
      "priority locality load_balancing_weight": true,
      lb_endpoints: {
        "load_balancing_weight metadata": true,
        endpoint: {
          "address hostname": true,
          health_check_config: {
            "port_value hostname": true,
            disable_active_health_check: /^false$/,
          },
        },
      },
    },
  },
};

/** Lists the unknown fields of a cluster, and of the listeners, hosts and routes that lead to it. */
export function listUnknownSettings(cluster: YamlNode, root: YamlNode): readonly UnknownSetting[] {
  const name = textAt(cluster, "name") ?? "";
  const routes = routesTo(name, root);
  const onPath = new Set<YamlNode | undefined>([
    ...routes.flatMap((route) => [route.manager, ...route.scopes]),
    ...tcpProxiesTo(name, root),
  ]);
  const ifOnPath = (known: Known) => (node: YamlNode) => !onPath.has(node) || known;
  const virtualHost: KnownFields = {
    ...routeScope,
    "domains require_tls virtual_clusters include_*": true,
    retry_policy: retryPolicy,
    routes: ifOnPath({ ...routeScope, "match decorator tracing": true, route: routeAction }),
  };
  const routeConfig: KnownFields = {
    ...routeScope,
    "validate_clusters ignore_port_in_host_matching max_direct_response_*": true,
    internal_only_headers: (item) => !/macaroon/i.test(textAt(item) ?? ""),
    virtual_hosts: ifOnPath(virtualHost),
  };
  const leadsToCluster = (filter: YamlNode) => onPath.has(nodeAt(filter, "typed_config"));
  const isOwnChain = (chain: YamlNode) => itemsAt(chain, "filters").some(leadsToCluster);
  const filters = (filter: YamlNode): Known => {
    if (!leadsToCluster(filter)) return isPassive(filter);
    const isTcp = getType(filter).endsWith(".TcpProxy");
    return {
      name: true,
      typed_config: isTcp ? tcpProxy : { ...manager, route_config: routeConfig },
    };
  };
  const chainFields = { "name filter_chain_match transport_socket* tls_context": true, filters };
  const listener: KnownFields = {
    [`@type name address additional_addresses stat_prefix access_log metadata socket_options freebind
      *reuse_port tcp_* per_connection_buffer_limit_bytes *listener_filters_timeout traffic_direction
      drain_type connection_balance_config filter_chain_matcher`]: true,
    listener_filters: isPassive,
    "filter_chains default_filter_chain": (chain) => !isOwnChain(chain) || chainFields,
  };
  // Outlier detection can eject the leader, but PROXY001 judges a cluster that relies on it alone.
  const outlier_detection = nodeAt(cluster, "health_checks") === undefined;
  return [
    ...itemsAt(root, "static_resources", "listeners")
      .filter((item) => listChains(item).some(isOwnChain))
      .flatMap((item) => listUnknownFields(item, listener)),
    ...listUnknownFields(cluster, { ...clusterFields, outlier_detection }),
  ];
}
