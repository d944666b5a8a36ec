import {
  booleanAt,
  entriesAt,
  findEntry,
  itemsAt,
  nodeAt,
  numberAt,
  type PoolCheck,
  type PooledServer,
  type Position,
  type ProxiedPool,
  parseBoolean,
  type Transport,
  textAt,
  type UnevaluatedDirective,
  type YamlEntry,
  type YamlNode,
} from "@leaderlab/check-model";
import { type CheckSchedule, computeDetection } from "../common/detection.ts";
import { parseProxyDuration } from "../common/time-span.ts";
import { parseHostAddress } from "../text/address.ts";
import { type Section, sectionAt } from "./traefik-config.ts";
import { anchorTo, findDefinition, isRival } from "./traefik-files.ts";
import { readRequestSettings } from "./traefik-requests.ts";
import { readTimeouts } from "./traefik-timeouts.ts";

/**
 * Returns a pool for each service of a dynamic configuration that has servers. `others` are Traefik's
 * other files, and `options` is its static configuration.
 */
export function traefikPools(
  root: YamlNode,
  others: readonly YamlNode[],
  options: Section,
): readonly ProxiedPool[] {
  const roots = [root, ...others];
  const related = [root, ...others.filter((other) => !isRival(root, other))];
  return (["http", "tcp"] as const).flatMap((protocol) => {
    const findMiddleware = findDefinition(roots, protocol, "middlewares");
    const services = nodeAt(root, protocol, "services");
    if (services?.kind !== "map") return [];
    const routersByService = Map.groupBy(
      related.flatMap((item) => entriesAt(item, protocol, "routers")),
      ({ value }) => toLocalName(nodeAt(value, "service")),
    );
    return services.entries.flatMap(({ key, keyPosition, value }): readonly ProxiedPool[] => {
      const balancers = findBalancers(value, services);
      const [balancer] = balancers;
      if (balancer === undefined) return [];
      // Drop the provider from a name such as `lnd@file`.
      const transportName = textAt(balancer, "serversTransport")?.replace(/@.*/, "");
      const serversTransport = nodeAt(root, protocol, "serversTransports", transportName ?? "");
      const subject = `${protocol} service ${key}`;
      const serviceRouters = routersByService.get(key) ?? [];
      const ownText = serviceRouters.map(
        (router) => `${router.key} ${textAt(router.value, "rule")}`,
      );
      const servers = balancers.flatMap(readServers);
      const transport = detectTransport(protocol, balancer, serversTransport);
      const service = { subject, protocol, position: keyPosition, balancer, servers, transport };
      const tls = nodeAt(serversTransport, "tls") ?? serversTransport;
      const verifiesServers =
        transport === "tls" &&
        itemsAt(tls, "rootCAs").length === 1 &&
        !booleanAt(tls, "insecureSkipVerify");
      const named = findDefinition(related, protocol, "serversTransports")(transportName ?? "");
      const skipsVerification = transport === "plain" || isInsecure(named, protocol, options);
      const routers = serviceRouters.map((router) => router.value);
      const requests = readRequestSettings({ routers, service: value }, servers, findMiddleware);
      const anchor = anchorTo(keyPosition);
      const retry = requests.retry && anchor(requests.retry);
      const macaroonRemoval = requests.macaroonRemoval && anchor(requests.macaroonRemoval);
      const unevaluated = findUnresolvedMembers(value, services);
      const pool = servicePool({ ...service, ownText: ownText.join(" ") });
      const idleLimits = readTimeouts(pool, routers, options, serversTransport);
      return [
        {
          ...pool,
          retry,
          macaroonRemoval,
          verifiesServers,
          skipsVerification,
          unevaluated,
          idleLimits,
        },
      ];
    });
  });
}

/** Returns whether a service's transport, or else the static default, has `insecureSkipVerify`. */
function isInsecure(transport: YamlNode | undefined, protocol: string, options: Section): boolean {
  if (transport !== undefined)
    return booleanAt(nodeAt(transport, "tls") ?? transport, "insecureSkipVerify") === true;
  const path = protocol === "tcp" ? ["tcpserverstransport", "tls"] : ["serverstransport"];
  return parseBoolean(String(sectionAt(options, ...path)["insecureskipverify"])) === true;
}

function findBalancers(
  service: YamlNode,
  services: YamlNode,
  isNested = false,
): readonly YamlNode[] {
  const balancer = nodeAt(service, "loadBalancer");
  if (balancer !== undefined) return [balancer];
  if (isNested) return [];
  return listMembers(service).flatMap((name) =>
    findBalancers(nodeAt(services, toLocalName(name)) ?? service, services, true),
  );
}

function listMembers(service: YamlNode): readonly YamlNode[] {
  return [
    ...itemsAt(service, "weighted", "services").map((item) => nodeAt(item, "name")),
    ...["service", "fallback"].map((key) => nodeAt(service, "failover", key)),
  ].filter((name) => name !== undefined);
}

const toLocalName = (name: YamlNode | undefined) => textAt(name)?.replace(/@file$/, "") ?? "";

/** Lists the members of a service whose servers are not in the file, or are nested more deeply. */
function findUnresolvedMembers(service: YamlNode, services: YamlNode): UnevaluatedDirective[] {
  return listMembers(service)
    .filter((name) => nodeAt(services, toLocalName(name), "loadBalancer") === undefined)
    .map((name) => ({
      name: `service ${textAt(name)}`,
      position: name.position,
      remedy: "check a copy that defines it as a loadBalancer",
    }));
}

/** A Traefik service from a file, container labels or an IngressRoute. */
export interface TraefikService {
  /** The name in reports, such as `tcp service lnd`. */
  readonly subject: string;
  readonly protocol: "http" | "tcp";
  readonly position: Position;
  /** Its `healthCheck` and other settings, with the names of the dynamic configuration. */
  readonly balancer: YamlNode;
  readonly servers: readonly PooledServer[];
  readonly transport: Transport | undefined;
  /** The text of the routers that use it, which is searched for mentions of lnd. */
  readonly ownText?: string;
}

const tcpAdvice =
  "Let this service forward to `leaderlab proxy`, as `leaderlab generate traefik` writes it.";

export function servicePool(service: TraefikService): ProxiedPool {
  const { subject, position, balancer, servers, transport, ownText = "" } = service;
  const check = findEntry(balancer, "healthCheck") ?? findEntry(balancer, "healthcheck");
  const advice =
    "Traefik does not close open connections to a server that it marks down: let it forward to " +
    "`leaderlab proxy`, as `leaderlab generate traefik` writes it.";
  const checkAdvice =
    "Traefik only checks the HTTP status. Check `/v1/getinfo` with a read-only macaroon in the header Grpc-Metadata-macaroon, " +
    "or forward to `leaderlab proxy`, which also closes streams, as `leaderlab generate traefik` writes it.";
  const replaceField = (key: string, text: string) => {
    const node = nodeAt(check?.value, key);
    return { edits: node === undefined ? [] : [{ position: node.position, text }] };
  };
  const poolCheck = readCheck(service, check);
  const hasMacaroon = poolCheck.kind === "http" && poolCheck.hasMacaroon;
  return {
    subject,
    position,
    servers,
    check: poolCheck,
    ...(check !== undefined && computeDetection(readSchedule(check))),
    ...(transport !== undefined && { transport }),
    cutsSessions: false,
    cannotCloseConnections: true,
    ownText,
    idleLimits: [],
    fixes: {
      PROXY001: { advice: service.protocol === "http" ? checkAdvice : tcpAdvice },
      PROXY002: replaceField("interval", '"2s"'),
      PROXY003: { advice },
      PROBE011: { advice: checkAdvice },
      PROXY005: replaceField("method", '"GET"'),
      // A standby answers /v1/state with 200 too, so only /v1/getinfo can find the leader.
      PROXY006: { advice: checkAdvice, ...(hasMacaroon && replaceField("path", '"/v1/getinfo"')) },
      PROXY007: {
        advice:
          "Use https:// and a serversTransport with lnd's tls.cert in `rootCAs`, and `serverName: localhost`.",
      },
    },
  };
}

function readServers(balancer: YamlNode): readonly PooledServer[] {
  return itemsAt(balancer, "servers").flatMap((server) => {
    const entry = findEntry(server, "url") ?? findEntry(server, "address");
    if (entry?.value.kind !== "scalar") return [];
    const { text, position } = entry.value;
    const { host, port } = parseHostAddress(text);
    return [{ name: text, host, ...(port !== undefined && { port }), position }];
  });
}

/**
 * Determines the upstream transport. HTTP services follow their URL's scheme, and TCP services use
 * TLS only with `tls: true`.
 */
function detectTransport(
  protocol: "http" | "tcp",
  balancer: YamlNode,
  serversTransport: YamlNode | undefined,
): Transport | undefined {
  const [server] = itemsAt(balancer, "servers");
  const settings = nodeAt(serversTransport, "tls") ?? serversTransport;
  const isTls = /^https:/.test(textAt(server, "url") ?? "") || booleanAt(server, "tls") === true;
  if (!isTls) return protocol === "http" ? "plain" : undefined;
  // The static configuration, which is another file, can turn verification off for all services.
  const trustsCertificate =
    settings === undefined ||
    booleanAt(settings, "insecureSkipVerify") === true ||
    nodeAt(settings, "rootCAs") !== undefined;
  return trustsCertificate ? "tls" : "public-tls";
}

function readCheck(
  { protocol, position, transport }: TraefikService,
  check: YamlEntry | undefined,
): PoolCheck {
  if (check === undefined) return { kind: "none", position };
  const location = check.keyPosition;
  if (protocol === "tcp") return { kind: "tcp", position: location };
  const { value } = check;
  if (textAt(value, "mode") === "grpc") return { kind: "grpc", position: location };
  const requestField = findEntry(value, "method") ?? findEntry(value, "path");
  const port = numberAt(value, "port") ?? Number.NaN;
  const scheme = textAt(value, "scheme");
  const checkTransport = scheme === undefined ? transport : scheme === "https" ? "tls" : "plain";
  return {
    kind: "http",
    position: location,
    requestPosition: requestField?.keyPosition ?? location,
    method: textAt(value, "method") ?? "GET",
    path: (textAt(value, "path") ?? "/").replace(/\?.*$/, ""),
    ...(port > 0 && { port }),
    ...(checkTransport !== undefined && { transport: checkTransport }),
    bodies: [],
    hasMacaroon: entriesAt(value, "headers").some(({ key }) => /macaroon/i.test(key)),
  };
}

/** Reads the check schedule, with Traefik's defaults. A single failure marks a server down. */
function readSchedule({ value, keyPosition }: YamlEntry): CheckSchedule {
  return {
    intervalMs: parseProxyDuration(textAt(value, "interval") ?? "", "s") ?? 30_000,
    timeoutMs: parseProxyDuration(textAt(value, "timeout") ?? "", "s") ?? 5000,
    failures: 1,
    position: findEntry(value, "interval")?.keyPosition ?? keyPosition,
  };
}
