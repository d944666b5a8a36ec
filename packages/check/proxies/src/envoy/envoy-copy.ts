import {
  entriesAt,
  findEntry,
  type IdleLimit,
  isIdleTimeoutTooShort,
  nodeAt,
  textAt,
  type YamlEntry,
  type YamlNode,
  type YamlScalar,
} from "@leaderlab/check-model";
import type { RewriteTargets } from "../common/proxy-engine.ts";
import { parseProxyDuration, scaleTimeout } from "../common/time-span.ts";

export interface CopyContext {
  readonly targets: RewriteTargets;
  readonly idleLimits: readonly IdleLimit[];
  /** Replacement values by node. An array that replaces a list item is spliced into that list. */
  readonly overrides: Map<YamlNode | undefined, unknown>;
  /** Collects the names of the access rules that are left out. */
  readonly accessRules: Set<string>;
}

/** The fields that configure the process, its logs, its sockets and DNS, and do not affect requests. */
const droppedFields =
  /^(?:admin|stats_\w+|tracing|watchdogs?|cluster_manager|overload_manager|flags_path|application_log_config|secrets|(?:access|upstream|key)_log|event_(?:log_path|logger|service)|upstream_bind_config|additional_addresses|socket_options|freebind|\w*dns_\w+|auto_\w*san_validation|no_traffic_\w+)$/;
/** The extensions that decide who may connect, and how often. */
const accessFilters =
  /\.(rbac|jwt_authn|ext_authz|\w+_auth|oauth2|\w*ratelimit|connection_limit|listener\.proxy_protocol)\./;
const accessFields = /^(?:require_client_certificate|(?:direct_)?source_(?:prefix_ranges|type))$/;
/** The timeouts that can end a stream. A route's `timeout` is another. */
const streamTimeouts =
  /^(?:\w*idle_timeout|(?:request|per_try|max_grpc)_timeout|max_\w*(?:stream|connection)_duration)$/;

/** Converts a part of a bootstrap file to the JSON of the lab's copy. `key` is the field that holds it. */
export function copyNode(node: YamlNode, context: CopyContext, key = ""): unknown {
  if (context.overrides.has(node)) return context.overrides.get(node);
  if (node.kind === "scalar") return toJsonValue(node);
  const isAdmitted = (item: YamlNode, field = "") => {
    const type = textAt(item, "typed_config", "@type") ?? textAt(item, "@type") ?? "";
    const rule = accessFields.exec(field)?.[0] ?? accessFilters.exec(type)?.[1];
    if (rule !== undefined) context.accessRules.add(rule);
    return rule === undefined;
  };
  if (node.kind === "list") {
    const items = node.items.filter((item) => isAdmitted(item));
    // The lab's clients send a host name without a port.
    if (key === "domains")
      return [...new Set(items.map((item) => textAt(item)?.replace(/:(?:\d+|\*)$/, "")))];
    return items.flatMap((item) => copyNode(item, context, key));
  }
  const fields = node.entries
    .filter((entry) => !droppedFields.test(entry.key) && isAdmitted(entry.value, entry.key))
    .map((entry) => [entry.key, copyField(entry, node, key, context)]);
  return { ...listDefaults(node, key, context), ...Object.fromEntries(fields) };
}

/** Reads a scalar as Envoy does. Only booleans and 32-bit integers are not strings. */
function toJsonValue({ value, text, style }: YamlScalar): unknown {
  if (style !== "plain" || value === null) return value;
  if (/^(?:true|yes|on|false|no|off)$/i.test(text)) return /^(?:true|yes|on)$/i.test(text);
  return /^-?(?:0|[1-9]\d{0,8})$/.test(text) ? Number(text) : text;
}

function copyField(entry: YamlEntry, parent: YamlNode, parentKey: string, context: CopyContext) {
  const { key, keyPosition, value } = entry;
  if (key === "common_tls_context") return copyTlsContext(value, parent, context);
  const isTimeout = streamTimeouts.test(key) || (key === "timeout" && parentKey === "route");
  const ms = isTimeout ? parseProxyDuration(textAt(value) ?? "", "s") : undefined;
  const passesPings = context.idleLimits.some(
    (limit) => limit.position === keyPosition && limit.passesPings,
  );
  const isScaled =
    ms !== undefined && isIdleTimeoutTooShort({ name: key, ms, passesPings }) && isIdle(context);
  return isScaled ? formatScaled(ms, context) : copyNode(value, context, key);
}

const isIdle = ({ targets }: CopyContext) => targets.idleScale > 1;
const formatScaled = (ms: number, { targets }: CopyContext) =>
  `${scaleTimeout(ms, targets.idleScale) / 1000}s`;

/** Returns the fields that the copy has to set because Envoy's defaults do not suit a short run. */
function listDefaults(node: YamlNode, key: string, context: CopyContext): object {
  // Until a cluster has had traffic, Envoy checks it once a minute. A deployed one has had some.
  if (key === "health_checks") return { no_traffic_interval: textAt(node, "interval") };
  // With IPv6, even an IPv4 address would be sent to the machine's DNS server.
  if (findEntry(node, "load_assignment")) return { dns_lookup_family: "V4_ONLY" };
  if (!isIdle(context)) return {};
  if (key === "route") return { timeout: formatScaled(defaultTimeoutsMs.route, context) };
  return findEntry(node, "route_config")
    ? { stream_idle_timeout: formatScaled(defaultTimeoutsMs.stream, context) }
    : {};
}

export const defaultTimeoutsMs = { route: 15_000, stream: 300_000, tcp: 3_600_000 };

/** Keeps the protocols of a TLS context, and replaces its certificates with the lab's. */
function copyTlsContext(node: YamlNode, parent: YamlNode, context: CopyContext): object {
  const { certificate, nodeCertificates } = context.targets;
  const has = (part: string) => entriesAt(node).some(({ key }) => key.includes(part));
  const isUpstream = textAt(parent, "@type")?.endsWith(".UpstreamTlsContext") === true;
  const trust = textAt(node, "validation_context", "trust_chain_verification");
  const kept = ["alpn_protocols", "tls_params"].flatMap((key) => {
    const value = nodeAt(node, key);
    return value === undefined ? [] : [[key, copyNode(value, context)]];
  });
  const own = {
    certificate_chain: { filename: certificate.cert },
    private_key: { filename: certificate.key },
  };
  const verifies = isUpstream && has("validation_context") && trust !== "ACCEPT_UNTRUSTED";
  return {
    ...Object.fromEntries(kept),
    ...(has("tls_certificate") && { tls_certificates: [own] }),
    ...(verifies && { validation_context: { trusted_ca: { filename: nodeCertificates } } }),
  };
}
