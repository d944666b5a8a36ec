import type { PooledServer, ProxiedPool } from "../../../model/deployment/proxied-pool.ts";
import {
  entriesAt,
  itemsAt,
  nodeAt,
  numberAt,
  parseBoolean,
  textAt,
  type YamlNode,
} from "../../../model/files/yaml-node.ts";
import { servicePool } from "./traefik-pools.ts";

interface Label {
  /** The name in reports, such as `tcp service lnd`. */
  readonly subject: string;
  readonly protocol: "http" | "tcp";
  /** The option in lower case, such as `healthcheck.path`. Traefik ignores case. */
  readonly option: string;
  readonly value: YamlNode;
  readonly container: string;
}

const serviceLabelPattern = /^traefik\.(http|tcp)\.services\.([^.]+)\.loadbalancer\.([^=]+)$/i;

/**
 * Returns the Traefik services that a compose file's labels define. Containers that refer to the same
 * service are its servers. Traefik skips a container whose healthcheck fails, but keeps existing
 * connections to it open.
 */
export function readLabelPools(services: YamlNode | undefined): readonly ProxiedPool[] {
  const labels = entriesAt(services).flatMap(({ key, value }) => readLabels(key, value));
  const subjects = new Set(labels.map(({ subject }) => subject));
  return [...subjects].flatMap((subject) =>
    readPool(
      labels.filter((label) => label.subject === subject),
      services,
    ),
  );
}

function readLabels(container: string, service: YamlNode): readonly Label[] {
  const labels = nodeAt(service, "labels") ?? nodeAt(service, "deploy", "labels");
  // Labels are either a map, or a list of `name=value` strings.
  const listed = itemsAt(labels).map((item) => {
    const [, key = "", text = ""] =
      (item.kind === "scalar" && /^([^=]*)=?(.*)$/s.exec(item.text)) || [];
    return { key, value: { ...item, kind: "scalar", value: text, text } as YamlNode };
  });
  return [...entriesAt(labels), ...listed].flatMap(({ key, value }): Label[] => {
    const [, prefix, name, option] = serviceLabelPattern.exec(key) ?? [];
    if (name === undefined || option === undefined) return [];
    const protocol = prefix?.toLowerCase() === "tcp" ? "tcp" : "http";
    const subject = `${protocol} service ${name}`;
    return [{ subject, protocol, option: option.toLowerCase(), value, container }];
  });
}

function readPool(
  labels: readonly Label[],
  services: YamlNode | undefined,
): readonly ProxiedPool[] {
  const [first] = labels;
  if (first === undefined) return [];
  const { subject, protocol, value } = first;
  const { position } = value;
  const getText = (option: string) =>
    textAt(labels.find((label) => label.option === option)?.value);
  const containers = [...new Set(labels.map(({ container }) => container))];
  const servers = containers.flatMap((name): readonly PooledServer[] => {
    const portLabel = labels.find(
      (entry) => entry.container === name && entry.option === "server.port",
    );
    const port = numberAt(portLabel?.value) ?? Number.NaN;
    const count = (numberAt(services, name, "deploy", "replicas") ?? 1) || 1;
    const server = {
      name,
      host: name,
      ...(port > 0 && { port }),
      position: portLabel?.value.position ?? position,
    };
    return Array.from({ length: count }, () => server);
  });
  const isTls =
    getText("server.scheme") === "https" || parseBoolean(getText("server.tls")) === true;
  // The TLS verification settings are in another file.
  const transport = isTls ? "tls" : protocol === "http" ? "plain" : undefined;
  const pool = servicePool({
    subject,
    protocol,
    position,
    servers,
    transport,
    balancer: toBalancerNode(labels, position),
    ownText: containers.map((name) => textAt(services, name, "image")).join(" "),
  });
  const hasHealthchecks = containers.every((name) => nodeAt(services, name, "healthcheck", "test"));
  if (!hasHealthchecks) return [pool];
  const reason = "uses the containers whose healthcheck passes";
  return [{ ...pool, check: { kind: "unknown", position, reason } }];
}

function toBalancerNode(labels: readonly Label[], position: YamlNode["position"]): YamlNode {
  const checks = labels.filter(({ option }) => option.startsWith("healthcheck."));
  const entries = checks.map(({ option, value }) => ({
    key: option.slice("healthcheck.".length),
    keyPosition: value.position,
    value,
  }));
  const check: YamlNode = { kind: "map", entries, position };
  const keyPosition = checks[0]?.value.position ?? position;
  const fields = checks.length === 0 ? [] : [{ key: "healthCheck", keyPosition, value: check }];
  return { kind: "map", entries: fields, position };
}
