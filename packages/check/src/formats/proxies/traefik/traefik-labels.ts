import type { PooledServer, ProxiedPool } from "../../../model/deployment/proxied-pool.ts";
import {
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
  /** The name of the compose service that has the label. */
  readonly container: string;
}

const serviceLabelPattern = /^traefik\.(http|tcp)\.services\.([^.]+)\.loadbalancer\.([^=]+)$/i;

/**
 * Returns the Traefik services that a compose file's labels define. Containers that name the same
 * service are its servers. Traefik skips a container whose healthcheck fails, but keeps existing
 * connections to it open.
 */
export function readLabelPools(services: YamlNode | undefined): readonly ProxiedPool[] {
  const containers = services?.kind === "map" ? services.entries : [];
  const labels = containers.flatMap(({ key, value }) => readLabels(key, value));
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
  const pairs =
    labels?.kind === "map"
      ? labels.entries.map(({ key, value }) => [key, value] as const)
      : (labels?.kind === "list" ? labels.items : []).map((item) => {
          const [, name = "", text = ""] =
            (item.kind === "scalar" && /^([^=]*)=?(.*)$/s.exec(item.text)) || [];
          return [name, { ...item, kind: "scalar", value: text, text } as YamlNode] as const;
        });
  return pairs.flatMap(([name, value]) => {
    const [, protocol, service, option] = serviceLabelPattern.exec(name) ?? [];
    if (service === undefined || option === undefined) return [];
    const isTcp = protocol?.toLowerCase() === "tcp";
    const subject = `${isTcp ? "tcp" : "http"} service ${service}`;
    const labelKey = {
      subject,
      protocol: isTcp ? "tcp" : "http",
      option: option.toLowerCase(),
    } as const;
    return [{ ...labelKey, value, container }];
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

/** Converts health-check labels to the structure of Traefik's dynamic configuration. */
function toBalancerNode(labels: readonly Label[], position: YamlNode["position"]): YamlNode {
  const checks = labels.filter(({ option }) => option.startsWith("healthcheck."));
  const entries = checks.map(({ option, value }) => ({
    key: option.slice("healthcheck.".length),
    keyPosition: value.position,
    value,
  }));
  const check: YamlNode = { kind: "map", entries, position };
  const keyPosition = checks[0]?.value.position ?? position;
  const found = checks.length === 0 ? [] : [{ key: "healthCheck", keyPosition, value: check }];
  return { kind: "map", entries: found, position };
}
