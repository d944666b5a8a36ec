import {
  entriesAt,
  nodeAt,
  numberAt,
  type PooledServer,
  type ProxiedPool,
  parseBoolean,
  type SourceText,
  textAt,
  type YamlNode,
} from "@leaderlab/check-model";
import { convertLabels } from "./convert-labels.ts";
import { readStaticConfig } from "./traefik-config.ts";
import {
  findDefinition,
  labelsToRoot,
  listLabels,
  nestLabels,
  readTraefikRoots,
} from "./traefik-files.ts";
import { servicePool } from "./traefik-pools.ts";
import { readRequestSettings } from "./traefik-requests.ts";
import { readTimeouts } from "./traefik-timeouts.ts";

interface Label {
  /** The name in reports, such as `tcp service lnd`. */
  readonly subject: string;
  readonly serviceName: string;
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
 * connections to it open. Labels may refer to the middlewares and transports in `others`.
 */
export function readLabelPools(
  services: YamlNode | undefined,
  others: readonly SourceText[] = [],
): readonly ProxiedPool[] {
  const labels = entriesAt(services).flatMap(({ key, value }) => readLabels(key, value));
  const subjects = new Set(labels.map(({ subject }) => subject));
  const pools = [...subjects].flatMap((subject) =>
    readPool(
      labels.filter((label) => label.subject === subject),
      services,
      others,
    ),
  );
  if (pools.length === 0) return [];
  const labelConfig = convertLabels(services, others);
  return pools.map((pool) => ({ ...pool, labelConfig }));
}

/** Reads the middlewares of a service's routers. A router without `service` uses its container's. */
function readRouterSettings(
  { serviceName, container, protocol, value }: Label,
  pool: ProxiedPool,
  services: YamlNode | undefined,
  others: readonly SourceText[],
) {
  const inLabels = entriesAt(services).flatMap(({ key, value }) =>
    nestLabels(listLabels(value), `traefik.${protocol}.routers.`)
      .map((router) => router.value)
      .filter((router) => {
        const name = textAt(router, "service")?.replace(/@.*/, "");
        return name === undefined ? key === container : name === serviceName;
      }),
  );
  const labels = entriesAt(services).flatMap(({ value }) => listLabels(value));
  const { position } = value;
  const roots = [...labelsToRoot(labels), ...others.flatMap(readTraefikRoots)];
  const inFiles = roots
    .flatMap((root) => entriesAt(root, protocol, "routers"))
    .map((router) => router.value)
    .filter((router) => router.position.file !== position.file)
    .filter((router) => textAt(router, "service") === `${serviceName}@docker`);
  const routers = [...inLabels, ...inFiles];
  const findMiddleware = findDefinition(roots, protocol, "middlewares");
  if (protocol !== "http") return {};
  const idleLimits = readTimeouts(pool, routers, readStaticConfig(others), undefined);
  return { ...readRequestSettings({ routers }, pool.servers, findMiddleware), idleLimits };
}

/** The option of a label that stands for the service which Traefik creates for a router without one. */
const implicitService = "implicit";

function readLabels(container: string, service: YamlNode): readonly Label[] {
  const labels = readServiceLabels(container, service);
  if (!/(?:^|\/)lnd(?:[:@]|$)/.test(textAt(service, "image") ?? "")) return labels;
  const implicit = (["http", "tcp"] as const)
    .filter((protocol) => !labels.some((label) => label.protocol === protocol))
    .flatMap((protocol) =>
      nestLabels(listLabels(service), `traefik.${protocol}.routers.`)
        .filter(({ value }) => nodeAt(value, "service") === undefined)
        .slice(0, 1)
        .map(({ value }) => ({
          subject: `${protocol} service ${container}`,
          serviceName: container,
          protocol,
          option: implicitService,
          value,
          container,
        })),
    );
  return [...labels, ...implicit];
}

function readServiceLabels(container: string, service: YamlNode): readonly Label[] {
  return listLabels(service).flatMap(({ key, value }): Label[] => {
    const [, prefix, name, option] = serviceLabelPattern.exec(key) ?? [];
    if (name === undefined || option === undefined) return [];
    const protocol = prefix?.toLowerCase() === "tcp" ? "tcp" : "http";
    const subject = `${protocol} service ${name}`;
    return [
      { subject, serviceName: name, protocol, option: option.toLowerCase(), value, container },
    ];
  });
}

function readPool(
  labels: readonly Label[],
  services: YamlNode | undefined,
  others: readonly SourceText[],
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
  const balancing = servicePool({
    subject,
    protocol,
    position,
    servers,
    transport,
    balancer: toBalancerNode(labels, position),
    ownText: containers.map((name) => textAt(services, name, "image")).join(" "),
  });
  const pool = {
    ...balancing,
    ...readRouterSettings(first, balancing, services, others),
  };
  if (first.option === implicitService) {
    // Traefik then takes the lowest port that the image exposes, which the files do not show.
    const { transport: _unknown, ...rest } = pool;
    return [{ ...rest, isKnownLnd: true }];
  }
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
